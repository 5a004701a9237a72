package controlplane

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// helmWait starts to install or upgrade a release that has only this control plane.
func (p plane) helmWait(parts ...string) *harness.Process {
	p.Helper()
	helm, err := harness.Helm()
	require.NoError(p, err)
	chart := p.TempDir()
	require.NoError(p, os.Mkdir(filepath.Join(chart, "templates"), 0o700))
	for name, content := range map[string][]byte{
		"Chart.yaml":           []byte("{apiVersion: v2, name: plane, version: 1.0.0}"),
		"templates/plane.json": p.json(p.manifest(p.name, append(parts, "acceptedRules: [etcd-health]")...)),
	} {
		require.NoError(p, os.WriteFile(filepath.Join(chart, name), content, 0o600))
	}
	return p.lab.Shell(p).Start(p, helm, "upgrade", "--install", p.name, chart, "--namespace", p.namespace, "--wait", "--timeout", "1h")
}

// watchKstatus records every version of the namespace's control planes. The result ends that, requires that the kstatus
// library agrees with the conditions of each version, and returns the statuses that each control plane has gone through.
func (e *env) watchKstatus() func() map[string][]string {
	e.Helper()
	var list unstructured.UnstructuredList // a typed object would add fields that the server does not have
	list.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind("VirtualizedControlPlaneList"))
	ctx, stop := context.WithCancel(e.Context())
	e.Cleanup(stop)
	changes, err := e.client.Watch(ctx, &list, client.InNamespace(e.namespace))
	require.NoError(e, err)
	var versions harness.Log
	go func() {
		for change := range changes.ResultChan() {
			if object, ok := change.Object.(*unstructured.Unstructured); ok {
				_ = json.NewEncoder(&versions).Encode(object)
			}
		}
	}()
	return func() map[string][]string {
		e.Helper()
		var planes v1alpha1.VirtualizedControlPlaneList
		e.list(&planes)
		e.eventually("the watch has caught up", func() bool {
			return !slices.ContainsFunc(planes.Items, func(p v1alpha1.VirtualizedControlPlane) bool {
				return !strings.Contains(versions.String(), `"resourceVersion":"`+p.ResourceVersion+`"`)
			})
		})
		stop()
		return e.compareWithKstatus(versions.String())
	}
}

func (e *env) compareWithKstatus(versions string) map[string][]string {
	e.Helper()
	kstatus, err := harness.Kstatus()
	require.NoError(e, err)
	statuses := strings.Fields(harness.Host().Run(e, kstatus, harness.File(e, versions)))
	history := map[string][]string{}
	for i, version := range slices.Collect(strings.Lines(versions)) {
		var p v1alpha1.VirtualizedControlPlane
		require.NoError(e, json.Unmarshal([]byte(version), &p))
		want := []string{"InProgress"}
		if p.Status.ObservedGeneration == p.Generation {
			want = nil
			for kind, status := range map[string]string{v1alpha1.Ready: "Current", v1alpha1.Reconciling: "InProgress", v1alpha1.Stalled: "Failed"} {
				if meta.IsStatusConditionTrue(p.Status.Conditions, kind) {
					want = append(want, status)
				}
			}
		}
		require.Equal(e, want, statuses[i:i+1], version)
		history[p.Name] = slices.Compact(append(history[p.Name], statuses[i]))
	}
	return history
}

func TestHelmWaitsUntilTheControllerHasDoneWhatTheSpecAsks(t *testing.T) {
	e := newEnv(t)
	history := e.watchKstatus()
	blank, image, missing := plane{e, "blank"}, plane{e, "image"}, plane{e, "missing"}
	source := fromImage(harness.ServeImage(t, "os"))
	finish := func(helm *harness.Process, status int) string {
		t.Helper()
		require.Equal(t, status, helm.ExitWithin(t, 3*harness.Timeout), helm.Text())
		return helm.Text()
	}

	installsImage := image.helmWait(startedMembers, source)
	installsMissing := missing.helmWait(startedMembers, fromImage(e.missingImage()), "{replicas: 1, health: {startTimeout: 30s}}")
	finish(blank.helmWait("{cpu: 2, memory: 4Gi}"), 0)
	blank.waitCondition(v1alpha1.Installing, "True", "AwaitingInstaller")
	finish(installsImage, 0)
	require.EqualValues(t, 3, image.object().Status.HealthyMembers)
	require.Regexp(t, "status: Failed, message: failed to populate DataVolume missing-0-root: .*404", finish(installsMissing, 1))

	t.Log("a corrected spec does not fail for the old cause")
	repairs := missing.helmWait(startedMembers, source, "replicas: 1")
	before := e.vmi("image-2").UID
	finish(image.helmWait(startedMembers, source, "cpu: 3"), 0)
	require.NotEqual(t, before, e.vmi("image-2").UID)
	require.EqualValues(t, 3, image.object().Status.HealthyMembers)
	finish(repairs, 0)

	t.Log("a change that needs a confirmation fails at once")
	require.Contains(t, finish(image.helmWait(startedMembers, source, "{cpu: 3, dataDisks: [{name: other, size: 1Gi}]}"), 1), "confirm")

	require.Equal(t, map[string][]string{
		"blank":   {"InProgress", "Current"},
		"image":   {"InProgress", "Current", "InProgress", "Current", "InProgress", "Failed"},
		"missing": {"InProgress", "Failed", "InProgress", "Current"},
	}, history())
}
