package dist

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// imageLayout is the directory of an OCI image layout. The tests read it without the library that wrote it.
type imageLayout string

type descriptor struct {
	MediaType, Digest string
	Platform          platform
}

type platform struct{ OS, Architecture string }

type imageConfig struct {
	User, WorkingDir string
	Entrypoint       []string
	ExposedPorts     map[string]struct{}
	Labels           map[string]string
}

// index returns the layout's only entry, which is the multi-platform image.
func (l imageLayout) index(t *testing.T) descriptor {
	t.Helper()
	require.FileExists(t, filepath.Join(string(l), "oci-layout"))
	var top struct{ Manifests []descriptor }
	require.NoError(t, json.Unmarshal(readFile(t, string(l), "index.json"), &top))
	require.Len(t, top.Manifests, 1)
	return top.Manifests[0]
}

// blob checks the media type and digest of a blob, and returns its path.
func (l imageLayout) blob(t *testing.T, d descriptor, kind string) string {
	t.Helper()
	require.Equal(t, "application/vnd.oci.image."+kind, d.MediaType)
	path := filepath.Join(string(l), "blobs", strings.Replace(d.Digest, ":", "/", 1))
	require.Equal(t, d.Digest, fmt.Sprintf("sha256:%x", sha256.Sum256(readFile(t, path))))
	return path
}

func (l imageLayout) decode(t *testing.T, d descriptor, kind string, into any) {
	t.Helper()
	require.NoError(t, json.Unmarshal(readFile(t, l.blob(t, d, kind+".v1+json")), into))
}

// unpack selects the image for an architecture as a container runtime does, and extracts its layers.
func (l imageLayout) unpack(t *testing.T, arch string) (_ imageConfig, rootDir string) {
	t.Helper()
	var index struct{ Manifests []descriptor }
	l.decode(t, l.index(t), "index", &index)
	want := platform{"linux", arch}
	i := slices.IndexFunc(index.Manifests, func(d descriptor) bool { return d.Platform == want })
	require.NotEqual(t, -1, i, "the index has no %v", want)

	var manifest struct {
		Config descriptor
		Layers []descriptor
	}
	l.decode(t, index.Manifests[i], "manifest", &manifest)
	var image struct {
		platform
		Config imageConfig
	}
	l.decode(t, manifest.Config, "config", &image)
	require.Equal(t, want, image.platform)

	var layers []string
	for _, layer := range manifest.Layers {
		layers = append(layers, l.blob(t, layer, "layer.v1.tar+gzip"))
	}
	return image.Config, extract(t, layers...)
}

// requireContainerfileLayout checks that the image agrees with the one that `make image` builds.
func requireContainerfileLayout(t *testing.T, config imageConfig, rootDir string) {
	t.Helper()
	_, lastStage, _ := strings.Cut(string(readFile(t, root, "Containerfile")), "FROM scratch")
	instruction := func(name string) string {
		return regexp.MustCompile(`(?m)^` + name + ` (.+)`).FindStringSubmatch(lastStage)[1]
	}
	require.Equal(t, instruction("USER"), config.User)
	require.Equal(t, instruction("WORKDIR"), config.WorkingDir)
	require.Equal(t, instruction("ENTRYPOINT"), fmt.Sprintf("%q", config.Entrypoint))
	ports := map[string]struct{}{}
	for port := range strings.FieldsSeq(instruction("EXPOSE")) {
		ports[port+"/tcp"] = struct{}{}
	}
	require.Equal(t, ports, config.ExposedPorts)

	for _, copied := range regexp.MustCompile(`(?m)^COPY .* (\S+)$`).FindAllStringSubmatch(lastStage, -1) {
		_, err := os.Stat(filepath.Join(rootDir, copied[1]))
		require.NoError(t, err)
	}

	const certificates = "etc/ssl/certs/ca-certificates.crt"
	require.Greater(t, strings.Count(string(readFile(t, rootDir, certificates)), "-----BEGIN CERTIFICATE-----"), 50)
	// Any user can read and run the files, because OpenShift assigns its own user ID.
	for name, mode := range map[string]fs.FileMode{
		"app": 0o755, "app/kubevirt-redfish": 0o755, "etc": 0o755, "etc/ssl": 0o755, "etc/ssl/certs": 0o755, certificates: 0o644,
		"app/console-licenses.txt": 0o644,
	} {
		info, err := os.Stat(filepath.Join(rootDir, name))
		require.NoError(t, err)
		require.Equal(t, mode, info.Mode().Perm(), name)
	}
}
