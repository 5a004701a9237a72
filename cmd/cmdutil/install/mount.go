package install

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
)

// workingDir is the image's.
const workingDir = "/app"

// ErrNotMounted means that the API cannot tell what is at a path.
var ErrNotMounted = errors.New("no Secret or ConfigMap is mounted there")

// Store is a Secret or a ConfigMap in the installation's namespace.
type Store struct{ kind, name string }

// Secret returns the store of that kind.
func Secret(name string) Store    { return Store{"Secret", name} }
func configMap(name string) Store { return Store{"ConfigMap", name} }
func (s Store) String() string    { return s.kind + " " + s.name }

// ReadStore returns no data if the object does not exist.
func (w *Workload) ReadStore(ctx context.Context, s Store) (data map[string][]byte, err error) {
	data = map[string][]byte{}
	if s.kind == "Secret" {
		var o corev1.Secret
		err = w.get(ctx, s.name, &o)
		maps.Copy(data, o.Data)
	} else {
		var o corev1.ConfigMap
		err = w.get(ctx, s.name, &o)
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

// File is a key of a store. Its content is nil if either does not exist.
type File struct {
	Store   Store
	key     string
	Content []byte
}

func (f File) String() string { return fmt.Sprintf("key %s of %s", f.key, f.Store) }

// PrintCommand returns a shell command that prints an existing file.
func (f File) PrintCommand(namespace string) string {
	command := fmt.Sprintf("kubectl get %s %s -n %s -o jsonpath='{.data.%s}'", strings.ToLower(f.Store.kind), f.Store.name, namespace, strings.ReplaceAll(f.key, ".", `\.`))
	if f.Store.kind == "Secret" {
		command += " | base64 -d"
	}
	return command
}

// ReadFile returns what the server's container sees at a path, or [ErrNotMounted].
func (w *Workload) ReadFile(ctx context.Context, name string) (File, error) {
	candidates := w.FilesAt(name)
	if len(candidates) == 0 {
		return File{}, ErrNotMounted
	}
	for _, f := range candidates {
		data, err := w.ReadStore(ctx, f.Store)
		if f.Content = data[f.key]; f.Content != nil || err != nil {
			return f, err
		}
	}
	return candidates[0], nil
}

// FilesAt returns the keys that can appear at a path. A projected volume may have several.
func (w *Workload) FilesAt(name string) (files []File) {
	volumeName, relative := w.mountOf(name)
	add := func(s Store, items []corev1.KeyToPath) {
		if len(items) == 0 && !strings.Contains(relative, "/") {
			files = append(files, File{Store: s, key: relative})
		}
		for _, item := range items {
			if path.Clean(item.Path) == relative {
				files = append(files, File{Store: s, key: item.Key})
			}
		}
	}
	for _, v := range w.Pod().Volumes {
		switch {
		case v.Name != volumeName:
		case v.Secret != nil:
			add(Secret(v.Secret.SecretName), v.Secret.Items)
		case v.ConfigMap != nil:
			add(configMap(v.ConfigMap.Name), v.ConfigMap.Items)
		case v.Projected != nil:
			for _, source := range v.Projected.Sources {
				if source.Secret != nil {
					add(Secret(source.Secret.Name), source.Secret.Items)
				} else if source.ConfigMap != nil {
					add(configMap(source.ConfigMap.Name), source.ConfigMap.Items)
				}
			}
		}
	}
	return files
}

// mountOf returns the volume of the innermost mount that holds a path, and the path within that volume.
func (w *Workload) mountOf(name string) (volume, relative string) {
	if !path.IsAbs(name) {
		name = path.Join(cmp.Or(w.Container().WorkingDir, workingDir), name)
	}
	longest := 0
	for _, m := range w.Container().VolumeMounts {
		dir := path.Clean(m.MountPath) + "/"
		if rest, ok := strings.CutPrefix(path.Clean(name)+"/", dir); ok && len(dir) > longest {
			longest, volume, relative = len(dir), m.Name, path.Join(m.SubPath, rest)
		}
	}
	return volume, relative
}

// ReadEnvironment returns the server's variables. Of those that refer to a key, it reads only the ones that configure it.
func (w *Workload) ReadEnvironment(ctx context.Context) (map[string]string, error) {
	env := map[string]string{}
	for _, from := range w.Container().EnvFrom {
		data, err := w.ReadStore(ctx, storeOf(from))
		if err != nil {
			return nil, err
		}
		for key, value := range data {
			env[from.Prefix+key] = string(value)
		}
	}
	for _, v := range w.Container().Env {
		if v.ValueFrom == nil {
			env[v.Name] = v.Value
		} else if f, ok := fileOf(v.ValueFrom); ok && (v.Name == configPathVariable || strings.HasPrefix(v.Name, "KUBEVIRT_REDFISH_")) {
			data, err := w.ReadStore(ctx, f.Store)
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

func storeOf(from corev1.EnvFromSource) Store {
	if from.SecretRef != nil {
		return Secret(from.SecretRef.Name)
	}
	return configMap(ptr.Deref(from.ConfigMapRef, corev1.ConfigMapEnvSource{}).Name)
}

func fileOf(from *corev1.EnvVarSource) (File, bool) {
	switch {
	case from.SecretKeyRef != nil:
		return File{Store: Secret(from.SecretKeyRef.Name), key: from.SecretKeyRef.Key}, true
	case from.ConfigMapKeyRef != nil:
		return File{Store: configMap(from.ConfigMapKeyRef.Name), key: from.ConfigMapKeyRef.Key}, true
	}
	return File{}, false
}
