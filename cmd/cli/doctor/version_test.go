package doctor

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
)

func TestPodsOfAnotherBuildAreNotPassedSilently(t *testing.T) {
	const (
		current = `{"msg":"waiting","version":"1.9"}` + "\n" + `{"msg":"serving","version":"v2","revision":"b","fips":false}` + "\n"
		rotated = `{"msg":"request"}`
	)
	type pod struct{ image, log string }
	for name, c := range map[string]struct {
		pods []pod
		want string
	}{
		"current":                {[]pod{{"bmc:any", current}, {"bmc:any", current}}, "Passed Deployment kubevirt-redfish runs v2, and this command is v2"},
		"text log":               {[]pod{{"bmc:any", "msg=serving version=v2 revision=b fips=false"}}, "Passed"},
		"one old pod":            {[]pod{{"bmc:v2", current}, {"bmc:v2", "msg=serving version=v1 fips=false"}}, "Warning .*runs v2 and v1"},
		"other commit":           {[]pod{{"bmc:v2", `{"version":"v2-dev.g1a2b","fips":false}`}}, "Warning .*runs v2-dev.g1a2b"},
		"rotated log":            {[]pod{{"registry.test:5000/bmc:v2@sha256:00", rotated}}, "Passed .*the tag v2"},
		"unreadable log":         {[]pod{{"bmc:dev", ""}}, "Warning .*the tag dev"},
		"rotated log and digest": {[]pod{{"registry.test:5000/bmc@sha256:00", rotated}}, "NotChecked .*unknown version"},
	} {
		t.Run(name, func(t *testing.T) {
			server := &install.Workload{}
			server.Name = serverName
			server.Pod().Containers = []corev1.Container{{Name: serverName}}
			cluster, logs := fake.NewClientBuilder().Build(), map[string]string{}
			for i, p := range c.pods {
				o := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: string(rune('a' + i))}, Status: corev1.PodStatus{Phase: corev1.PodRunning}}
				o.Spec.Containers = []corev1.Container{{Name: "sidecar", Image: "other:1"}, {Name: serverName, Image: p.image}}
				require.NoError(t, cluster.Create(t.Context(), o))
				logs[o.Name] = p.log
			}
			in := &installation{client: cluster, server: server, version: "v2"}
			in.readLog = func(_ context.Context, pod *corev1.Pod, _ string) ([]byte, error) {
				if logs[pod.Name] == "" {
					return nil, errors.New("denied")
				}
				return []byte(logs[pod.Name]), nil
			}
			result := in.checkVersions(t.Context())[0]
			require.Regexp(t, "^"+c.want, string(result.Status)+" "+result.Reason)
		})
	}
}
