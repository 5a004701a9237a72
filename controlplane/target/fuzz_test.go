package target

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// cannedTarget responds by the last segment of the path, without a connection. An empty body stands for 404.
type cannedTarget map[string]string

func (c cannedTarget) RoundTrip(r *http.Request) (*http.Response, error) {
	body := c[r.URL.Path[strings.LastIndexByte(r.URL.Path, '/')+1:]]
	if body == "" {
		return &http.Response{StatusCode: http.StatusNotFound, Body: http.NoBody}, nil
	}
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader(body))}, nil
}

// FuzzTargetResponses checks that a member is healthy only on evidence.
func FuzzTargetResponses(f *testing.F) {
	const ready = `"status":{"conditions":[{"type":"Ready","status":"True"}],"addresses":[{"address":"192.0.2.1"}]}`
	const nodes = `{"items":[{"metadata":{"name":"a.example.test"},` + ready + `},{"metadata":{"name":"b"}}]}`
	const leases = `{"items":[{"metadata":{"labels":{"kubernetes.io/hostname":"a"}},"spec":{"renewTime":"t","leaseDurationSeconds":40}}]}`
	for _, message := range []string{"3 members are available", "2 of 3 members are available, b is unhealthy", "2 of 3 members are available, a.example.test is unhealthy"} {
		etcd := `{"metadata":{"name":"cluster"},"status":{"conditions":[{"type":"EtcdMembersAvailable","status":"True","message":"` + message + `"}]}}`
		f.Add(nodes, etcd, `{"data":{"1":"192.0.2.1"}}`, leases)
	}
	f.Add(nodes, "", `{"items":[{"spec":{"nodeName":"a.example.test"},`+ready+`}]}`, leases)
	f.Fuzz(func(t *testing.T, nodes, etcd, members, leases string) {
		responses := cannedTarget{"readyz": "ok", "nodes": nodes, "cluster": etcd, "etcd-endpoints": members, "pods": members, "leases": leases}
		s, err := (&cluster{url: "https://api.example.test", client: &http.Client{Transport: responses}}).readState(t.Context())
		if err != nil {
			require.Regexp(t, `^target [\w ./-]{1,120}$`, err.Error(), "the text is stored, so it quotes no response")
			return
		}
		a := machine{name: "a"}
		require.LessOrEqual(t, utf8.RuneCountInString(s.bootID(a)), 64)
		others := s.judgeOtherNodes("prod", []machine{a}, func(*heartbeat) liveness { return alive })
		require.Regexp(t, `^[\w .,:;'/-]{0,1000}$`, others.Blocker.String(), "of a response, it quotes only a valid name")
		if problemOf(s, a) != "" {
			return
		}
		require.Equal(t, "True", s.findNode(a).condition("Ready").Status)
		if s.etcd.Metadata.Name != "" {
			require.NotContains(t, s.etcd.condition(membersAvailable).Message, " "+s.findNode(a).Metadata.Name+" is unhealthy")
			require.False(t, s.hasLeftEtcd(a, []machine{a, {name: "b"}}))
		}
	})
}

// FuzzAnnotationsFailClosed covers the records that permit an eviction or a deletion.
func FuzzAnnotationsFailClosed(f *testing.F) {
	f.Add(`{"v":1,"instance":"i","problem":"p","since":"2026-01-01T00:00:00Z"}`)
	f.Add(`{"v":1,"member":"a","vm":"u","volumes":["v"],"stage":1}`)
	f.Add(`{"v":1,"member":"a","vm":"u","volumes":["v"]}`)
	f.Add(`{"controlPlanes":["a/b"],"user":"\u001b[2J","reason":"a\nb","until":"2026-01-01T01:00:00Z"}`)
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	f.Fuzz(func(t *testing.T, text string) {
		meta := metav1.ObjectMeta{Annotations: map[string]string{markers.TargetHealth: text, markers.Override: text, markers.Replacing: text}}
		vm := &kubevirtv1.VirtualMachine{ObjectMeta: meta}
		if verdict := quorum.VerdictOf(vm); verdict.Version != quorum.VerdictVersion || !json.Valid([]byte(text)) {
			require.Zero(t, verdict)
		}
		if override := quorum.OverrideOf(&corev1.Node{ObjectMeta: meta}, now); override != nil {
			require.True(t, override.Until.After(now))
			require.False(t, strings.ContainsFunc(override.String(), unicode.IsControl))
		}
		replacement, err := member.ReplacementOf(&v1alpha1.VirtualizedControlPlane{ObjectMeta: meta})
		require.Equal(t, err == nil, replacement != nil && replacement.VM != "")
	})
}
