package controlplane

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

// installedSpec is that of members that come up by themselves, with a system on their disks.
const installedSpec = "{start: true, cpu: 2, memory: 4Gi, health: {stabilization: 2s}, template: {metadata: {annotations: {" + guest.KeyContentOf + "root: os}}}}"

// guests is a part of a spec that says how guests behave.
func guests(key, value string) string {
	return fmt.Sprintf("template: {metadata: {annotations: {%s: %q}}}", key, value)
}

// plane is a VirtualizedControlPlane of the test's namespace.
type plane struct {
	*site
	name string
}

// manifest is that of a control plane whose spec is merged of parts.
func (s *site) manifest(name string, parts ...string) string {
	spec := []byte("{}")
	for _, part := range parts {
		var err error
		spec, err = jsonpatch.MergePatch(spec, s.json(part))
		require.NoError(s, err)
	}
	return fmt.Sprintf("{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, metadata: {name: %s}, spec: %s}", name, spec)
}

func (s *site) declare(name string, parts ...string) plane {
	s.Helper()
	s.create("%s", s.manifest(name, parts...))
	return plane{s, name}
}

// running is a control plane whose members are all healthy.
func (s *site) running(name string, parts ...string) plane {
	s.Helper()
	p := s.declare(name, append([]string{installedSpec}, parts...)...)
	p.healthy()
	return p
}

func (p plane) object() *v1alpha1.VirtualizedControlPlane {
	return get[v1alpha1.VirtualizedControlPlane](p.site, p.name)
}

func (p plane) change(spec string) {
	p.Helper()
	p.patch(p.object(), "spec: %s", p.json(spec))
}

func (p plane) budget() *policyv1.PodDisruptionBudget {
	return get[policyv1.PodDisruptionBudget](p.site, p.name)
}

// says waits for a condition of the present spec, and returns its message.
func (p plane) says(kind string, status metav1.ConditionStatus, reason string) string {
	p.Helper()
	var c *metav1.Condition
	p.eventually(fmt.Sprint(p.name, " says ", kind, "=", status, " ", reason), func() bool {
		o := p.object()
		c = meta.FindStatusCondition(o.Status.Conditions, kind)
		return c != nil && c.ObservedGeneration == o.Generation && c.Status == status && c.Reason == reason
	})
	return c.Message
}

// healthy waits until all members are, for the disruption controller too.
func (p plane) healthy() {
	p.Helper()
	p.says(v1alpha1.Available, "True", "Healthy")
	p.eventually("the budget counts all", func() bool { return p.budget().Status.CurrentHealthy == p.object().Spec.Replicas })
}

// becomes waits for the phase of a member.
func (p plane) becomes(index int, phase v1alpha1.MemberPhase) v1alpha1.MemberStatus {
	p.Helper()
	var members []v1alpha1.MemberStatus
	p.eventually(fmt.Sprint("member ", index, " is ", phase), func() bool {
		members = p.object().Status.Members
		return index < len(members) && members[index].Phase == phase
	})
	return members[index]
}

func (p plane) host(index int) string { return p.object().Status.Members[index].Host }

// tell sets an annotation that steers the guest of a running member.
func (s *site) tell(member, key, value string) {
	s.Helper()
	s.patch(s.vmi(member), "metadata: {annotations: {%s: %q}}", key, value)
}

// evict asks once for the eviction of a member's pod, in earnest or with "All" as a dry run.
func (s *site) evict(member string, dryRun ...string) error {
	s.Helper()
	var pods corev1.PodList
	s.list(&pods, client.MatchingLabels{kubevirtv1.CreatedByLabel: string(s.vmi(member).UID)})
	require.Len(s, pods.Items, 1)
	eviction := &policyv1.Eviction{ObjectMeta: metav1.ObjectMeta{Name: pods.Items[0].Name}, DeleteOptions: &metav1.DeleteOptions{DryRun: dryRun}}
	request := kubernetes.NewForConfigOrDie(s.admin).CoreV1().RESTClient().Post().Namespace(s.namespace).Resource("pods").Name(eviction.Name)
	return request.SubResource("eviction").MaxRetries(0).Body(eviction).Do(s.ctx()).Error()
}

// witness follows every change of the members' instances, which are all up now, and fails the test if one goes down while
// another is, or has been up for less than the stabilization. It shares no code with the product. The result has a line for
// each that went down.
func (p plane) witness() *e2e.Log {
	p.Helper()
	var now kubevirtv1.VirtualMachineInstanceList
	members := client.MatchingLabels{markers.Cluster: p.name}
	p.list(&now, members)
	since := map[string]time.Time{}
	for i := range now.Items {
		since[now.Items[i].Name] = upSince(&now.Items[i])
		require.NotZero(p, since[now.Items[i].Name])
	}
	ctx, stop := context.WithCancel(p.ctx())
	changes, err := p.client.Watch(ctx, &now, members, &client.ListOptions{Namespace: p.namespace, Raw: &metav1.ListOptions{ResourceVersion: now.ResourceVersion}})
	require.NoError(p, err)
	stabilization, downs, ended := p.object().Spec.Health.Stabilization.Value(), &e2e.Log{}, make(chan struct{})
	go func() {
		defer close(ended)
		for change := range changes.ResultChan() {
			vmi, ok := change.Object.(*kubevirtv1.VirtualMachineInstance)
			if !ok {
				break
			}
			was := since[vmi.Name]
			if since[vmi.Name] = upSince(vmi); was.IsZero() || !since[vmi.Name].IsZero() && change.Type != watch.Deleted {
				continue
			}
			_, _ = fmt.Fprintln(downs, vmi.Name)
			for other, up := range since {
				if other != vmi.Name && (up.IsZero() || time.Since(up) < stabilization) {
					p.Errorf("%s goes down at %s while %s is up since %s", vmi.Name, time.Now(), other, up)
				}
			}
		}
		if ctx.Err() == nil {
			p.Error("the watch of the witness has ended")
		}
	}()
	p.Cleanup(func() { stop(); <-ended })
	return downs
}

// upSince is when the agent of a running guest connected; zero for one that is down or is going.
func upSince(vmi *kubevirtv1.VirtualMachineInstance) time.Time {
	going := slices.ContainsFunc(vmi.Status.Conditions, func(c kubevirtv1.VirtualMachineInstanceCondition) bool {
		return c.Reason == kubevirtv1.PodTerminatingReason
	})
	for _, c := range vmi.Status.Conditions {
		if c.Type == kubevirtv1.VirtualMachineInstanceAgentConnected && vmi.IsRunning() && vmi.DeletionTimestamp == nil && !going {
			return c.LastProbeTime.Time
		}
	}
	return time.Time{}
}

// events waits for Events with these reasons in the namespace.
func (s *site) events(reasons ...string) {
	s.Helper()
	for _, reason := range reasons {
		s.eventually("an Event "+reason, func() bool {
			var events corev1.EventList
			s.list(&events, client.MatchingFields{"reason": reason, "involvedObject.kind": "VirtualizedControlPlane"})
			return len(events.Items) > 0
		})
	}
}
