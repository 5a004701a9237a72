package e2e

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// Lab is a real Kubernetes and KubeVirt control plane with fake nodes and guests; see test/lab.
type Lab struct {
	cluster *harness.Lab // nil if a simulator stands in for the lab
	kube    kubernetes.Interface
	virt    kubevirtclient.Interface
	dynamic dynamic.Interface
}

func (l *Lab) isSimulated() bool { return l.cluster == nil }

// lab is shared by all tests. It may be nil.
var lab *Lab

// sharedLab skips the test unless [RunWithLab] has opened a lab. Nothing would stop one that a test started without it.
func sharedLab(t testing.TB) *harness.Lab {
	t.Helper()
	if harness.LabIsRequested() && lab == nil {
		t.Skip("needs a TestMain that calls RunWithLab")
	}
	return harness.SharedLab(t)
}

// openLab creates admin clients and the shared ClusterRoles.
func openLab(ctx context.Context) (*Lab, error) {
	cluster, err := harness.OpenSharedLab()
	if err != nil {
		return nil, err
	}
	l := &Lab{cluster: cluster}
	if l.kube, err = kubernetes.NewForConfig(cluster.Config); err != nil {
		return nil, fmt.Errorf("client: %w", err)
	}
	if l.virt, err = kubevirtclient.NewForConfig(cluster.Config); err != nil {
		return nil, fmt.Errorf("client: %w", err)
	}
	if l.dynamic, err = dynamic.NewForConfig(cluster.Config); err != nil {
		return nil, fmt.Errorf("client: %w", err)
	}
	for _, text := range []string{simcluster.Manifest("machines"), documentedRole, sharedPolicies()} {
		if err := l.apply(ctx, text); err != nil {
			return nil, err
		}
	}
	return l, nil
}

// apply applies each document of a manifest on the server side.
func (l *Lab) apply(ctx context.Context, text string) error {
	for document := range strings.SplitSeq(text, "\n---\n") {
		var o unstructured.Unstructured
		if err := yaml.Unmarshal([]byte(document), &o.Object); err != nil {
			return fmt.Errorf("manifest: %w", err)
		}
		resource, _ := meta.UnsafeGuessKindToResource(o.GroupVersionKind())
		objects := l.dynamic.Resource(resource).Namespace(o.GetNamespace())
		if _, err := objects.Apply(ctx, o.GetName(), &o, metav1.ApplyOptions{FieldManager: "e2e", Force: true}); err != nil {
			return fmt.Errorf("applying %s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return nil
}
