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
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// installedSpec describes members that start on their own with an OS on disk.
const installedSpec = "{start: true, cpu: 2, memory: 4Gi, health: {stabilization: 2s}, template: {metadata: {annotations: {" + guest.KeyContentOf + "root: os}}}}"

// guestSpec returns a spec fragment that configures the emulated guests.
func guestSpec(key, value string) string {
	return fmt.Sprintf("template: {metadata: {annotations: {%s: %q}}}", key, value)
}

// plane is a VirtualizedControlPlane of the test's namespace.
type plane struct {
	*env
	name string
}

// manifest returns a control plane whose spec merges parts.
func (e *env) manifest(name string, parts ...string) string {
	spec := []byte("{}")
	for _, part := range parts {
		var err error
		spec, err = jsonpatch.MergePatch(spec, e.json(part))
		require.NoError(e, err)
	}
	return fmt.Sprintf("{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, metadata: {name: %s}, spec: %s}", name, spec)
}

// createPlane lets drains go on without a target cluster, unless parts set acceptedRules.
func (e *env) createPlane(name string, parts ...string) plane {
	e.Helper()
	e.create("%s", e.manifest(name, append([]string{"acceptedRules: [etcd-health]"}, parts...)...))
	return plane{e, name}
}

func (e *env) createHealthyPlane(name string, parts ...string) plane {
	e.Helper()
	p := e.createPlane(name, append([]string{installedSpec}, parts...)...)
	p.waitHealthy()
	return p
}

func (p plane) object() *v1alpha1.VirtualizedControlPlane {
	return get[v1alpha1.VirtualizedControlPlane](p.env, p.name)
}

func (p plane) patchSpec(spec string) {
	p.Helper()
	p.patch(p.object(), "spec: %s", p.json(spec))
}

func (p plane) pdb() *policyv1.PodDisruptionBudget {
	return get[policyv1.PodDisruptionBudget](p.env, p.name)
}

// waitCondition waits for a condition at the current generation and returns its message.
func (p plane) waitCondition(kind string, status metav1.ConditionStatus, reason string) string {
	p.Helper()
	var c *metav1.Condition
	p.eventually(fmt.Sprint(p.name, " has ", kind, "=", status, " ", reason), func() bool {
		o := p.object()
		c = meta.FindStatusCondition(o.Status.Conditions, kind)
		return c != nil && c.ObservedGeneration == o.Generation && c.Status == status && c.Reason == reason
	})
	return c.Message
}

// waitHealthy waits until both the status and the PDB count all members as healthy, and the PDB lets one go if the guard does.
func (p plane) waitHealthy() {
	p.Helper()
	p.waitCondition(v1alpha1.Available, "True", "Healthy")
	p.eventually("the PDB counts all members", func() bool {
		o, pdb := p.object(), p.pdb()
		return pdb.Status.CurrentHealthy == o.Spec.Replicas && pdb.Status.DisruptionsAllowed >= o.Status.DisruptionsAllowed
	})
}

func (p plane) waitPhase(index int, phase v1alpha1.MemberPhase) v1alpha1.MemberStatus {
	p.Helper()
	var members []v1alpha1.MemberStatus
	p.eventually(fmt.Sprint("member ", index, " is ", phase), func() bool {
		members = p.object().Status.Members
		if index >= len(members) {
			return false
		}
		// A new member gets its BMC's address only once its login exists.
		awaitsLogin := members[index].MACAddress != "" && members[index].BMCAddress == ""
		return members[index].Phase == phase && !awaitsLogin
	})
	return members[index]
}

func (p plane) host(index int) string { return p.object().Status.Members[index].Host }

func (e *env) annotateGuest(member, key, value string) {
	e.Helper()
	e.patch(e.vmi(member), "metadata: {annotations: {%s: %q}}", key, value)
}

// evict requests the eviction of a member's pod once. Pass "All" for a dry run.
func (e *env) evict(member string, dryRun ...string) error {
	e.Helper()
	var pods corev1.PodList
	e.list(&pods, client.MatchingLabels{kubevirtv1.CreatedByLabel: string(e.vmi(member).UID)})
	require.Len(e, pods.Items, 1)
	return e.evictPod(&pods.Items[0], dryRun...)
}

func (e *env) evictPod(pod *corev1.Pod, dryRun ...string) error {
	eviction := &policyv1.Eviction{ObjectMeta: metav1.ObjectMeta{Name: pod.Name}, DeleteOptions: &metav1.DeleteOptions{DryRun: dryRun}}
	request := kubernetes.NewForConfigOrDie(e.lab.Config).CoreV1().RESTClient().Post().Namespace(e.namespace).Resource("pods").Name(eviction.Name)
	return request.SubResource("eviction").MaxRetries(0).Body(eviction).Do(e.ctx()).Error()
}

// watchDisruptions fails the test if a member goes down while another is down or still stabilizing. All members must be
// up when it is called. It shares no code with the controllers. The result logs each member that went down.
func (p plane) watchDisruptions() *harness.Log {
	p.Helper()
	var vmis kubevirtv1.VirtualMachineInstanceList
	members := client.MatchingLabels{markers.Cluster: p.name}
	p.list(&vmis, members)
	since := map[string]time.Time{}
	for i := range vmis.Items {
		since[vmis.Items[i].Name] = upSince(&vmis.Items[i])
		require.NotZero(p, since[vmis.Items[i].Name])
	}
	ctx, stop := context.WithCancel(p.ctx())
	changes, err := p.client.Watch(ctx, &vmis, members, &client.ListOptions{Namespace: p.namespace, Raw: &metav1.ListOptions{ResourceVersion: vmis.ResourceVersion}})
	require.NoError(p, err)
	stabilization, disruptions, ended := p.object().Spec.Health.Stabilization.Value(), &harness.Log{}, make(chan struct{})
	go func() {
		defer close(ended)
		for change := range changes.ResultChan() {
			vmi, ok := change.Object.(*kubevirtv1.VirtualMachineInstance)
			if !ok {
				break
			}
			previous := since[vmi.Name]
			if since[vmi.Name] = upSince(vmi); previous.IsZero() || !since[vmi.Name].IsZero() && change.Type != watch.Deleted {
				continue
			}
			_, _ = fmt.Fprintln(disruptions, vmi.Name)
			for other, up := range since {
				if other != vmi.Name && (up.IsZero() || time.Since(up) < stabilization) {
					p.Errorf("%s goes down at %s while %s is up since %s", vmi.Name, time.Now(), other, up)
				}
			}
		}
		if ctx.Err() == nil {
			p.Error("the VMI watch ended early")
		}
	}()
	p.Cleanup(func() { stop(); <-ended })
	return disruptions
}

// upSince returns when the guest agent connected, or the zero time if the VMI is down or terminating.
func upSince(vmi *kubevirtv1.VirtualMachineInstance) time.Time {
	terminating := slices.ContainsFunc(vmi.Status.Conditions, func(c kubevirtv1.VirtualMachineInstanceCondition) bool {
		return c.Reason == kubevirtv1.PodTerminatingReason
	})
	for _, c := range vmi.Status.Conditions {
		if c.Type == kubevirtv1.VirtualMachineInstanceAgentConnected && vmi.IsRunning() && vmi.DeletionTimestamp == nil && !terminating {
			return c.LastProbeTime.Time
		}
	}
	return time.Time{}
}

// waitEvents waits for Events with these reasons in the namespace.
func (e *env) waitEvents(reasons ...string) {
	e.Helper()
	for _, reason := range reasons {
		e.eventually("an Event "+reason, func() bool {
			var events corev1.EventList
			e.list(&events, client.MatchingFields{"reason": reason, "involvedObject.kind": "VirtualizedControlPlane"})
			return len(events.Items) > 0
		})
	}
}
