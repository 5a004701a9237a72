package doctor

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

// shipped holds the objects of the embedded manifests.
type shipped []manifest

type manifest struct {
	unstructured.Unstructured
	// file is the path in a checkout.
	file string
}

// readShipped returns objects that callers must not modify.
var readShipped = sync.OnceValues(func() (all shipped, err error) {
	for _, pattern := range []string{"base/*/*.yaml", "rbac/*.yaml"} {
		files, _ := fs.Glob(manifests.Files, pattern) // the pattern is valid
		for _, file := range files {
			if err := all.read(file); err != nil {
				return nil, fmt.Errorf("failed to read embedded manifest %s: %w", file, err)
			}
		}
	}
	return all, nil
})

func (s *shipped) read(name string) error {
	file, err := manifests.Files.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	for decoder := yaml.NewYAMLToJSONDecoder(file); ; {
		m := manifest{file: path.Join("manifests", name)}
		if err := decoder.Decode(&m.Object); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		*s = append(*s, m)
	}
}

// decode converts the named object and returns its file.
func (s shipped) decode(kind, name string, into any) (file string, err error) {
	for _, m := range s {
		if m.GetKind() == kind && m.GetName() == name {
			return m.file, runtime.DefaultUnstructuredConverter.FromUnstructured(m.Object, into)
		}
	}
	return "", fmt.Errorf("the embedded manifests have no %s %s", kind, name)
}
