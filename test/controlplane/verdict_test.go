package controlplane

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/planted"
)

// soundSpec is planted.Base without its number of members. It names the first, because spec.members cannot be added later.
const soundSpec = "{cpu: 1, memory: 128Mi, firmware: BIOS, start: true, rootDisk: {size: 1Gi}, members: [{name: cp-0}]}"

// The real lab compares preflight's verdict with the outcome. Here each fault is planted twice: for preflight in an empty
// namespace, and for replace in a control plane that runs.
func TestVerdictOfReplaceIsThatOfPreflight(t *testing.T) {
	e := newEnv(t)
	running := e.createHealthyPlane("cp", soundSpec)
	e.freezeController()
	// As on the real lab's storage, CDI needs a second claim for each new disk. None is created, so the driver need not run.
	e.createUntilCleanup("{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: csi.test}}")
	e.createUntilCleanup("{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: csi.test, " +
		"metadata: {name: csi, annotations: {storageclass.kubevirt.io/is-default-virt-class: 'true'}}}")
	empty, elsewhere := e.inNewNamespace(), e.inNewNamespace()
	elsewhere.create("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: golden}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 512Mi}}}}")
	images := http.FileServerFS(fstest.MapFS{"os.iso": {Data: make([]byte, 1<<20)}})
	plain, secure := httptest.NewServer(images), httptest.NewTLSServer(images)
	t.Cleanup(plain.Close)
	t.Cleanup(secure.Close)
	fill := strings.NewReplacer("IMAGES", plain.URL, "SECURE", secure.URL, "ELSEWHERE", elsewhere.namespace, "name: master", "name: cp-0").Replace

	for _, name := range slices.Sorted(maps.Keys(planted.Cases)) {
		c := planted.Cases[name]
		if c.NotForReplace != "" {
			continue
		}
		t.Run(name, func(t *testing.T) {
			c.Spec, c.Verdict = "{"+fill(c.Spec)+"}", fill(c.Verdict)
			var objects []string
			for _, o := range slices.Concat(c.Before, c.With) {
				objects = append(objects, fill(o))
			}
			if c.IsUnmanaged {
				e.forSubtest(t).publishNamespaces("other")
			}
			verdict := empty.forSubtest(t).preflightVerdict(c, objects)
			p := plane{e.forSubtest(t), running.name}
			p.plant(c, objects)
			p.requireVerdictOfReplace(verdict)
		})
	}
}

// freezeController keeps a planted fault from being rolled out. To the commands, the controller still seems to run.
func (e *env) freezeController() {
	require.Zero(e, e.controller.Terminate(e))
	// An earlier test on this lab may have elected a leader.
	e.remove(&coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: markers.Product, Name: markers.LeaderLease}})
	e.createUntilCleanup("{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: " + markers.Product + ", name: " + markers.LeaderLease + "}, " +
		"spec: {holderIdentity: test, leaseDurationSeconds: 3600, renewTime: '" + time.Now().UTC().Format(metav1.RFC3339Micro) + "'}}")
}

func (e *env) publishNamespaces(list hosting.Namespaces) {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: e.namespace, Name: markers.TargetHealthLease}}
	hosting.Freshness{Renewed: time.Now(), Duration: time.Hour, Namespaces: list}.StoreIn(lease)
	require.NoError(e, e.client.Create(e.ctx(), lease))
	e.Cleanup(func() { e.remove(lease) })
}

func (e *env) inNewNamespace() *env {
	other := *e
	other.namespace = e.createUntilCleanup("{apiVersion: v1, kind: Namespace, metadata: {generateName: other-}}").GetName()
	return &other
}

func (e *env) createUntilCleanup(text string) client.Object {
	e.Helper()
	o := e.create("%s", text)
	e.Cleanup(func() { e.remove(o) })
	return o
}

// verdict is a line of preflight's output. It is zero if preflight has found nothing that concerns the members' start.
type verdict struct{ status, check, reason string }

func (e *env) preflightVerdict(c planted.Case, objects []string) verdict {
	file := harness.File(e, strings.Join(append(slices.Clone(objects), e.manifest("cp", "replicas: 1", soundSpec, c.Spec)), "\n---\n"))
	command := e.start("preflight", "-n", e.namespace, "-f", file)
	require.Contains(e, []int{0, 3}, command.Exit(e), command.Text())
	output := command.Out.String()
	if c.Verdict == "" {
		require.NotRegexp(e, planted.CreationChecks, output)
		return verdict{}
	}
	line := regexp.MustCompile("(?m)^" + c.Verdict + ".*").FindString(output)
	require.NotEmpty(e, line, output)
	parts := regexp.MustCompile(`^(\w+) +([a-z-]+): (.*)`).FindStringSubmatch(line)
	return verdict{parts[1], parts[2], parts[3]}
}

// plant lasts until the subtest ends.
func (p plane) plant(c planted.Case, objects []string) {
	sound := p.object().Spec
	// A target cluster that never answers would keep replace from trusting the other members.
	spec, err := jsonpatch.MergeMergePatches(p.json(c.Spec), p.json("health: {target: null}"))
	require.NoError(p, err)
	p.patchSpec(string(spec))
	p.Cleanup(func() {
		changed := p.object()
		changed.Spec = sound
		require.NoError(p, p.client.Update(p.ctx(), changed))
	})
	for _, text := range objects {
		o := p.create("%s", text)
		p.Cleanup(func() {
			p.remove(o, client.PropagationPolicy(metav1.DeletePropagationForeground))
			p.eventually(o.GetName()+" is gone", func() bool { return p.client.Get(p.ctx(), client.ObjectKeyFromObject(o), o) != nil })
		})
		switch o.GetObjectKind().GroupVersionKind().Kind {
		case "ResourceQuota":
			p.leaveSameRoom(o.GetName(), c.PeerStorage)
		case "DataVolume":
			p.eventually("its claim exists", func() bool { return get[corev1.PersistentVolumeClaim](p.env, o.GetName()).Name != "" })
		}
	}
}

// leaveSameRoom changes a quota on storage, so that the first member has as much of it as in the case's own control plane.
func (p plane) leaveSameRoom(name, peerStorage string) {
	quota := get[corev1.ResourceQuota](p.env, name)
	hard := quota.Spec.Hard[corev1.ResourceRequestsStorage]
	if peerStorage != "" {
		hard.Sub(resource.MustParse(peerStorage))
	}
	for _, claim := range []string{"cp-1-root", "cp-2-root"} {
		hard.Add(*get[corev1.PersistentVolumeClaim](p.env, claim).Spec.Resources.Requests.Storage())
	}
	p.patch(quota, "spec: {hard: {requests.storage: %q}}", hard.String())
	p.waitQuota(name)
}

func (e *env) waitQuota(name string) {
	e.eventually("the quota is in force", func() bool { return len(get[corev1.ResourceQuota](e, name).Status.Used) > 0 })
}

func (p plane) requireVerdictOfReplace(want verdict) {
	dryRun := []string{"replace", "cp-0", "-n", p.namespace, "--left-etcd", "--dry-run"}
	switch want.status {
	case "Failed":
		require.Regexp(p, `the new VM would not start\..* `+want.check+": ", p.run(1, dryRun...))
	case "Warning":
		subject, _, _ := strings.Cut(want.reason, ":") // amounts and addresses follow
		require.Contains(p, p.run(0, dryRun...), subject)
	case "NotChecked":
		require.Contains(p, p.run(0, dryRun...), "could not be made for the new VM: "+want.check)
	default:
		require.Contains(p, p.run(0, dryRun...), "no check has failed")
	}
}

func TestReplaceChangesNothingWithoutTheNetworkOrQuotaForTheISO(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	p := e.createHealthyPlane("cp", "{networks: [{name: machines, networkAttachmentDefinition: machines}], bmc: {url: '"+b.URL+"'}}")
	b.mustRequest("cp-0", "GET", "")
	replace := []string{"replace", "cp-0", "-n", e.namespace, "--left-etcd", "--yes", "--insecure", "--iso", e.iso(), "--timeout", "5s"}
	dryRun := append(slices.Clone(replace), "--dry-run")
	instance, claims := e.vmi("cp-0").UID, e.claimUIDs("cp-0")
	requireRefusal := func(want string) {
		refusal := e.run(1, dryRun...)
		require.Contains(t, refusal, want)
		require.Contains(t, e.run(1, replace...), refusal)
		require.NotContains(t, p.object().Annotations, markers.Replacing)
		require.Equal(t, instance, e.vmi("cp-0").UID)
		require.Equal(t, claims, e.claimUIDs("cp-0"))
	}

	var all corev1.PersistentVolumeClaimList
	e.list(&all)
	quota := e.create("{apiVersion: v1, kind: ResourceQuota, metadata: {name: claims}, spec: {hard: {persistentvolumeclaims: %d}}}", len(all.Items))
	e.waitQuota("claims")
	requireRefusal("ResourceQuota claims has room for the disks, but not for the ISO")
	e.patch(quota, "spec: {hard: {persistentvolumeclaims: %d}}", len(all.Items)+3)
	require.Contains(t, e.run(0, dryRun...), "no check has failed")

	e.kubectl("delete", "network-attachment-definitions", "machines").succeeds()
	requireRefusal("NetworkAttachmentDefinition of network machines does not exist")
}
