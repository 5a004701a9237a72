package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// workingDir is the image's.
const workingDir = "/app"

var errNotMounted = errors.New("no Secret or ConfigMap is mounted there")

// notMounted is no failure, because another kind of volume or the image may have the file.
func notMounted(what string) result {
	return preflight.NotChecked.Because("%s is not in a mounted Secret or ConfigMap.", what).WithFix("correct its path, or mount it in Deployment " + serverName)
}

// store is a Secret or a ConfigMap in the installation's namespace.
type store struct{ kind, name string }

func secret(name string) store    { return store{"Secret", name} }
func configMap(name string) store { return store{"ConfigMap", name} }
func (s store) String() string    { return s.kind + " " + s.name }

// readStore returns no data if the object does not exist.
func (in *installation) readStore(ctx context.Context, s store) (data map[string][]byte, err error) {
	data = map[string][]byte{}
	if s.kind == "Secret" {
		var o corev1.Secret
		err = in.get(ctx, s.name, &o)
		maps.Copy(data, o.Data)
	} else {
		var o corev1.ConfigMap
		err = in.get(ctx, s.name, &o)
		maps.Copy(data, o.BinaryData)
		for key, text := range o.Data {
			data[key] = []byte(text)
		}
	}
	if apierrors.IsNotFound(err) {
		err = nil
	}
	return data, err
}

// file is a key of a store. Its content is nil if either does not exist.
type file struct {
	store   store
	key     string
	content []byte
}

func (f file) String() string { return fmt.Sprintf("key %s of %s", f.key, f.store) }

// printCommand returns a shell command that prints an existing file.
func (f file) printCommand(namespace string) string {
	command := fmt.Sprintf("kubectl get %s %s -n %s -o jsonpath='{.data.%s}'", strings.ToLower(f.store.kind), f.store.name, namespace, strings.ReplaceAll(f.key, ".", `\.`))
	if f.store.kind == "Secret" {
		command += " | base64 -d"
	}
	return command
}

// readFile returns what the server's container sees at a path, or [errNotMounted].
func (in *installation) readFile(ctx context.Context, name string) (file, error) {
	candidates := in.server.filesAt(name)
	if len(candidates) == 0 {
		return file{}, errNotMounted
	}
	for _, f := range candidates {
		data, err := in.readStore(ctx, f.store)
		if f.content = data[f.key]; f.content != nil || err != nil {
			return f, err
		}
	}
	return candidates[0], nil
}

// filesAt returns the keys that can appear at a path. A projected volume may have several.
func (w *workload) filesAt(name string) (files []file) {
	volumeName, relative := w.mountOf(name)
	add := func(s store, items []corev1.KeyToPath) {
		if len(items) == 0 && !strings.Contains(relative, "/") {
			files = append(files, file{store: s, key: relative})
		}
		for _, item := range items {
			if path.Clean(item.Path) == relative {
				files = append(files, file{store: s, key: item.Key})
			}
		}
	}
	for _, v := range w.pod().Volumes {
		switch {
		case v.Name != volumeName:
		case v.Secret != nil:
			add(secret(v.Secret.SecretName), v.Secret.Items)
		case v.ConfigMap != nil:
			add(configMap(v.ConfigMap.Name), v.ConfigMap.Items)
		case v.Projected != nil:
			for _, source := range v.Projected.Sources {
				if source.Secret != nil {
					add(secret(source.Secret.Name), source.Secret.Items)
				} else if source.ConfigMap != nil {
					add(configMap(source.ConfigMap.Name), source.ConfigMap.Items)
				}
			}
		}
	}
	return files
}

// mountOf returns the volume of the innermost mount that holds a path, and the path within that volume.
func (w *workload) mountOf(name string) (volume, relative string) {
	if !path.IsAbs(name) {
		name = path.Join(cmp.Or(w.container().WorkingDir, workingDir), name)
	}
	longest := 0
	for _, m := range w.container().VolumeMounts {
		dir := path.Clean(m.MountPath) + "/"
		if rest, ok := strings.CutPrefix(path.Clean(name)+"/", dir); ok && len(dir) > longest {
			longest, volume, relative = len(dir), m.Name, path.Join(m.SubPath, rest)
		}
	}
	return volume, relative
}

// readEnvironment returns the server's variables. Of those that refer to a key, it reads only the ones that configure it.
func (in *installation) readEnvironment(ctx context.Context) (map[string]string, error) {
	env := map[string]string{}
	for _, from := range in.server.container().EnvFrom {
		data, err := in.readStore(ctx, storeOf(from))
		if err != nil {
			return nil, err
		}
		for key, value := range data {
			env[from.Prefix+key] = string(value)
		}
	}
	for _, v := range in.server.container().Env {
		if v.ValueFrom == nil {
			env[v.Name] = v.Value
		} else if f, ok := fileOf(v.ValueFrom); ok && (v.Name == configPathVariable || strings.HasPrefix(v.Name, "KUBEVIRT_REDFISH_")) {
			data, err := in.readStore(ctx, f.store)
			if err != nil {
				return nil, err
			}
			if value, found := data[f.key]; found {
				env[v.Name] = string(value)
			}
		}
	}
	return env, nil
}

func storeOf(from corev1.EnvFromSource) store {
	if from.SecretRef != nil {
		return secret(from.SecretRef.Name)
	}
	return configMap(ptr.Deref(from.ConfigMapRef, corev1.ConfigMapEnvSource{}).Name)
}

func fileOf(from *corev1.EnvVarSource) (file, bool) {
	switch {
	case from.SecretKeyRef != nil:
		return file{store: secret(from.SecretKeyRef.Name), key: from.SecretKeyRef.Key}, true
	case from.ConfigMapKeyRef != nil:
		return file{store: configMap(from.ConfigMapKeyRef.Name), key: from.ConfigMapKeyRef.Key}, true
	}
	return file{}, false
}
