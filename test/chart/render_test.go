package chart

import (
	"bytes"
	"encoding/base64"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	manifestsDir = "../../manifests"
	chartDir     = manifestsDir + "/chart"
	setImage     = "--set=image.repository=registry.example.com/bmc"

	server     = "Deployment/kubevirt-redfish"
	controller = "Deployment/kubevirt-redfish-controller"
	service    = "Service/kubevirt-redfish"
	// configFile is a pseudo-object: the decoded config.yaml.
	configFile = "config.yaml"
	pod        = ".spec.template.spec"
	container  = pod + ".containers[0]"
)

// helm runs a command with values on its standard input. The kubeconfig is empty, so it reaches no cluster.
func helm(t *testing.T, values string, args ...string) (stdout, stderr string, err error) {
	t.Helper()
	if os.Getenv("HELM") == "" {
		t.Skip("HELM is not set; run make test-chart")
	}
	var out, log strings.Builder
	cmd := harness.Isolated(t, "KUBECONFIG="+os.DevNull).In("").Command(t.Context(), os.Getenv("HELM"), append(args, "--values=-")...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(values), &out, &log
	err = cmd.Run()
	return out.String(), log.String(), err
}

func templateArgs(args ...string) []string {
	return append([]string{"template", "release", chartDir, "--namespace=bmc", "--kube-version=1.30.0"}, args...)
}

// objects maps KIND/NAME to an object. One outside the release's namespace has the key KIND/NAME@NAMESPACE.
type objects map[string]map[string]any

func render(t *testing.T, values string, args ...string) objects {
	t.Helper()
	out, log, err := helm(t, values, templateArgs(append([]string{setImage}, args...)...)...)
	require.NoError(t, err, log)
	for document := range strings.SplitSeq(out, "\n---\n") {
		_, err := yaml.YAMLToJSONStrict([]byte(document))
		require.NoError(t, err, "duplicate key")
	}
	all := collect(t, []byte(out))
	if text := all.configText(t); text != nil {
		var config map[string]any
		require.NoError(t, yaml.Unmarshal(text, &config))
		all[configFile] = config
	}
	return all
}

func kustomize(t *testing.T, dir string) objects {
	t.Helper()
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), dir)
	require.NoError(t, err)
	manifest, err := built.AsYaml()
	require.NoError(t, err)
	return collect(t, manifest)
}

func collect(t *testing.T, manifest []byte) objects {
	t.Helper()
	documents, err := inputfile.Objects(bytes.NewReader(manifest), inputfile.Limits{Bytes: 16 << 20, Nodes: 500_000})
	require.NoError(t, err)
	var home string
	list := make([]unstructured.Unstructured, len(documents))
	for i, document := range documents {
		require.NoError(t, list[i].UnmarshalJSON(document))
		if list[i].GetKind() == "ServiceAccount" {
			home = list[i].GetNamespace()
		}
	}
	all := objects{}
	for _, o := range list {
		key := o.GetKind() + "/" + o.GetName()
		if o.GetNamespace() != "" && o.GetNamespace() != home {
			key += "@" + o.GetNamespace()
		}
		require.NotContains(t, all, key)
		all[key] = o.Object
	}
	return all
}

// get evaluates "KEY JSONPATH" as kubectl does. It returns "absent" if there is no such object.
func (all objects) get(t *testing.T, query string) string {
	t.Helper()
	key, path, _ := strings.Cut(query, " ")
	if all[key] == nil {
		return "absent"
	}
	require.NotEmpty(t, path, "%s exists", key)
	parsed := jsonpath.New(query).AllowMissingKeys(true)
	require.NoError(t, parsed.Parse("{"+path+"}"))
	var out bytes.Buffer
	require.NoError(t, parsed.Execute(&out, all[key]))
	return out.String()
}

// configText returns nil if the chart renders no configuration.
func (all objects) configText(t *testing.T) []byte {
	t.Helper()
	if all["Secret/kubevirt-redfish-secret"] == nil {
		return nil
	}
	text, err := base64.StdEncoding.DecodeString(all.get(t, `Secret/kubevirt-redfish-secret .data.config\.yaml`))
	require.NoError(t, err)
	return text
}
