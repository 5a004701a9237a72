package media

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// shareModel is a cluster whose VMs each hold one of two images, with replicas whose caches lag.
type shareModel struct {
	t        *testing.T
	random   *rand.Rand
	options  *Settings
	version  int
	media    map[int]*model.Medium // has an entry for each existing VM
	volumes  map[string]string     // JSON by name
	caches   []*replicaCache
	maxUsers int // the most users that one volume has had
}

// replicaCache is one replica's possibly stale view of the cluster.
type replicaCache struct {
	media   map[int]*model.Medium
	volumes map[string]*model.Volume
}

const modelVMs = 4

func newShareModel(t *testing.T, seed uint64) *shareModel {
	c := &shareModel{
		t: t, random: rand.New(rand.NewPCG(seed, 1)), options: &Settings{Options: Options{Share: true, AccessMode: "ReadWriteMany"}},
		media: map[int]*model.Medium{}, volumes: map[string]string{},
	}
	for n := range modelVMs {
		c.media[n] = nil
	}
	for range 2 {
		c.caches = append(c.caches, &replicaCache{media: map[int]*model.Medium{}, volumes: map[string]*model.Volume{}})
		c.syncAll(c.caches[len(c.caches)-1])
	}
	return c
}

func (c *shareModel) syncAll(v *replicaCache) {
	for n := range modelVMs {
		c.syncVM(v, n)
	}
	for _, name := range c.volumeNames(v) {
		c.syncVolume(v, name)
	}
}

// volumeNames returns the volumes in the cluster or in the cache.
func (c *shareModel) volumeNames(v *replicaCache) []string {
	var names []string
	for name := range c.volumes {
		names = append(names, name)
	}
	for name := range v.volumes {
		names = append(names, name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (c *shareModel) syncVM(v *replicaCache, n int) {
	if medium, present := c.media[n]; present {
		v.media[n] = medium
	} else {
		delete(v.media, n)
	}
}

func (c *shareModel) syncVolume(v *replicaCache, name string) {
	if text, present := c.volumes[name]; present {
		v.volumes[name] = modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text)
	} else {
		delete(v.volumes, name)
	}
}

// machine returns a VM as the replica sees it.
func (v *replicaCache) machine(n int) *model.Machine {
	m := modeltest.MediaMachine("off")
	m.Name = fmt.Sprintf("node-%d", n)
	vm := *m.VM
	vm.Key, vm.UID = m.Key, vmUID(n)
	m.VM = &vm
	var volumes []*model.Volume
	for _, r := range v.volumes {
		if slices.Contains(r.OwnerVMs(), m.Key) {
			volumes = append(volumes, r)
		}
	}
	m = modeltest.WithCD(m, v.media[n], volumes...)
	if medium := v.media[n]; medium.Is(model.MediaReady) {
		m.VM.Template.Drives = []model.Drive{{Device: redfish.MediaCd, PVC: m.AttachedVolumeName(redfish.MediaCd, medium), Hotpluggable: medium.Hotpluggable}}
	}
	return m
}

func vmUID(n int) string { return "vm-" + strconv.Itoa(n) }

func (v *replicaCache) shareStateFunc(s *Settings) func(name string) plan.ShareState {
	return func(name string) plan.ShareState {
		return shareStateOf(v.volumes[name], store.PVCState{Bytes: 1, ReadWriteMany: true}, s, modeltest.Noon)
	}
}

// updateMedium writes a VM's medium unless the cache is stale.
func (c *shareModel) updateMedium(v *replicaCache, n int, next *model.Medium) {
	old, present := c.media[n]
	if present && old == v.media[n] {
		c.media[n] = next
		if c.random.IntN(2) == 0 {
			c.syncVM(v, n) // half of the responses are lost
		}
	}
}

func (c *shareModel) insertOrEject(v *replicaCache, n int) {
	medium, known := v.media[n]
	switch {
	case !known:
	case !medium.Is(model.MediaEmpty):
		c.updateMedium(v, n, medium.AsEjected(modeltest.Noon))
	default:
		c.version++
		next := model.Medium{
			Version: model.SharedMediumVersion, ID: fmt.Sprintf("task%d", c.version), Insertion: v.machine(n).NextInsertion(redfish.MediaCd), State: model.MediaImporting,
			Image: modeltest.ImageURL, Size: 1, Fingerprint: fmt.Sprintf("f%d", c.random.IntN(2)), Since: modeltest.Noon,
		}
		next.Shared = plan.ChooseSharedName(next, v.shareStateFunc(c.options))
		c.updateMedium(v, n, &next)
	}
}

// reconcile lets a replica take the next step for a VM.
func (c *shareModel) reconcile(v *replicaCache, n int) plan.MediaVerb {
	if _, known := v.media[n]; !known {
		return plan.MediaWait
	}
	m, in := v.machine(n), plan.MediaInput{
		Now: modeltest.Noon, Timeout: 30 * time.Minute, Caps: model.Capabilities{EmptyTray: true}, ShareState: v.shareStateFunc(c.options),
		CheckURL: func(string) string { return "" }, NodeOf: func(string) string { return "" },
	}
	step := plan.NextMediaStep(m, in)
	if cleanups, _ := plan.CleanupSteps(m, in.Now); len(cleanups) > 0 && (step.Verb == plan.MediaWait || c.random.IntN(2) == 0) {
		step = cleanups[c.random.IntN(len(cleanups))]
	}
	medium := m.Medium(redfish.MediaCd)
	switch step.Verb {
	case plan.MediaWait:
	case plan.MediaCreate:
		if !step.Shared {
			medium = medium.AsExclusive()
		}
		c.createVolume(m, medium)
	case plan.MediaJoin:
		r := v.volumes[medium.SharedName()]
		c.patchVolume(r.Name, plan.JoinOps(r, m, m.VolumeUser(redfish.MediaCd, medium)))
	case plan.MediaAttach:
		if m.Volume(redfish.MediaCd).Share == nil {
			medium = medium.AsExclusive()
		}
		c.updateMedium(v, n, medium.AsAttached(step.Hotpluggable, modeltest.Noon))
	case plan.MediaRelease:
		c.releaseVolume(m, step.Volume)
	default:
		require.Fail(c.t, "unexpected step", "%s of %+v", step.Verb, medium)
	}
	return step.Verb
}

func (c *shareModel) createVolume(m *model.Machine, medium *model.Medium) {
	dv := c.options.dataVolume(m, redfish.MediaCd, medium, medium.Size)
	if _, present := c.volumes[dv.Name]; present {
		return
	}
	c.version++
	dv.UID, dv.ResourceVersion = types.UID("dv-"+strconv.Itoa(c.version)), strconv.Itoa(c.version)
	dv.CreationTimestamp, dv.Status.Phase = metav1.NewTime(modeltest.Noon), model.VolumeSucceeded
	text, err := json.Marshal(dv)
	require.NoError(c.t, err)
	c.volumes[dv.Name] = string(text)
}

// mustPatch returns text with a JSON patch applied.
func (c *shareModel) mustPatch(text, ops string) string {
	patch, err := jsonpatch.DecodePatch([]byte(ops))
	require.NoError(c.t, err)
	changed, err := patch.Apply([]byte(text))
	require.NoError(c.t, err)
	return string(changed)
}

// patchVolume applies the operations unless one of them fails.
func (c *shareModel) patchVolume(name string, ops []plan.Operation) {
	text, present := c.volumes[name]
	if !present {
		return
	}
	body, err := json.Marshal(ops)
	require.NoError(c.t, err)
	patch, err := jsonpatch.DecodePatch(body)
	require.NoError(c.t, err)
	if changed, err := patch.Apply([]byte(text)); err == nil {
		c.version++
		c.volumes[name] = c.mustPatch(string(changed), fmt.Sprintf(`[{"op":"replace","path":"/metadata/resourceVersion","value":"%d"}]`, c.version))
		r := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, c.volumes[name])
		c.maxUsers = max(c.maxUsers, len(r.Share.Owners))
	}
}

// releaseVolume makes the requests of [plan.MediaRelease].
func (c *shareModel) releaseVolume(m *model.Machine, v *model.Volume) {
	if v.Share != nil && v.Share.HasOtherOwners(m.VM.UID) {
		c.patchVolume(v.Name, plan.LeaveOps(v, m.VM.UID))
		return
	}
	text, present := c.volumes[v.Name]
	if !present {
		return
	}
	if current := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text); current.UID == v.UID && (v.Share == nil || current.ResourceVersion == v.ResourceVersion) {
		c.deleteVolume(v.Name)
	}
}

// deleteVolume removes a volume or, at random, only marks it as terminating.
func (c *shareModel) deleteVolume(name string) {
	if c.random.IntN(2) == 0 {
		delete(c.volumes, name)
		return
	}
	c.version++
	c.volumes[name] = c.mustPatch(c.volumes[name], fmt.Sprintf(
		`[{"op":"add","path":"/metadata/deletionTimestamp","value":"2026-07-01T12:00:00Z"},{"op":"replace","path":"/metadata/resourceVersion","value":"%d"}]`, c.version))
}

// collectGarbage removes owner references to deleted VMs, and volumes without owners.
func (c *shareModel) collectGarbage() {
	for name, text := range c.volumes {
		r := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text)
		if !r.Deleted.IsZero() {
			delete(c.volumes, name) // its finalizers are done
			continue
		}
		gone := slices.IndexFunc(r.OwnerVMs(), func(k model.Key) bool { return !c.hasVM(k.Name) })
		switch {
		case gone < 0:
		case len(r.OwnerVMs()) == 1:
			delete(c.volumes, name)
		default:
			index := slices.IndexFunc(r.Share.Owners, func(o model.VolumeOwner) bool { return !c.hasVM(o.Name) })
			c.patchVolume(name, []plan.Operation{{Op: "remove", Path: fmt.Sprintf("%s/%d", plan.OwnersPath, index)}})
		}
	}
}

func (c *shareModel) hasVM(name string) bool {
	for n := range c.media {
		if name == fmt.Sprintf("node-%d", n) {
			return true
		}
	}
	return false
}

// requireInvariants checks that every attached medium has a volume with its image.
func (c *shareModel) requireInvariants() {
	for n, medium := range c.media {
		if !medium.Is(model.MediaReady) {
			continue
		}
		m := (&replicaCache{media: c.media}).machine(n)
		text, present := c.volumes[m.AttachedVolumeName(redfish.MediaCd, medium)]
		require.True(c.t, present, "the volume of node-%d is gone: %+v", n, medium)
		r := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text)
		require.True(c.t, r.Deleted.IsZero(), "the volume of node-%d is being deleted: %+v", n, medium)
		require.Equal(c.t, medium.Fingerprint, r.Fingerprint)
		require.Equal(c.t, medium.Shared > 0, r.Share.HasUser(m.VolumeUser(redfish.MediaCd, medium)))
	}
}

// converge syncs and reconciles all replicas until they are idle.
func (c *shareModel) converge() {
	for idle, rounds := 0, 0; idle < 3; rounds++ {
		require.Less(c.t, rounds, 1000, "the model does not converge")
		idle++
		c.collectGarbage()
		for _, v := range c.caches {
			c.syncAll(v)
			for n := range modelVMs {
				if c.reconcile(v, n) != plan.MediaWait {
					idle = 0
				}
				c.requireInvariants()
			}
		}
	}
}

// However stale the caches are, an attached medium keeps its volume, and no volume outlives the last eject.
func TestSharedVolumeExistsExactlyWhileItIsUsed(t *testing.T) {
	maxUsers := 0
	for seed := range tier.Size[uint64](30, 150) {
		c := newShareModel(t, seed)
		for range 300 {
			v, n := c.caches[c.random.IntN(len(c.caches))], c.random.IntN(modelVMs)
			switch roll := c.random.IntN(100); {
			case roll < 15:
				c.insertOrEject(v, n)
			case roll < 55:
				c.reconcile(v, n)
			case roll < 75:
				c.syncVM(v, n)
			case roll < 90:
				if names := c.volumeNames(v); len(names) > 0 {
					c.syncVolume(v, names[c.random.IntN(len(names))])
				}
			case roll < 99:
				c.collectGarbage()
			case len(c.media) > 2:
				delete(c.media, n) // a user deletes the VM
			}
			c.requireInvariants()
		}
		c.converge()
		for n, medium := range c.media {
			require.False(t, medium.Is(model.MediaImporting), "seed %d: the import of node-%d never finishes", seed, n)
			if !medium.Is(model.MediaEmpty) {
				c.media[n] = medium.AsEjected(modeltest.Noon)
			}
		}
		c.converge()
		require.Empty(t, c.volumes, "seed %d: volumes are left over", seed)
		maxUsers = max(maxUsers, c.maxUsers)
	}
	require.GreaterOrEqual(t, maxUsers, tier.Size(modelVMs-1, modelVMs), "the most VMs that shared one volume")
}

func TestShareStateOfAVolume(t *testing.T) {
	s := &Settings{Options: Options{Timeout: time.Hour}}
	rwx, rwo := store.PVCState{Bytes: 1, ReadWriteMany: true}, store.PVCState{Bytes: 1}
	tests := map[string]struct {
		pvc    store.PVCState
		change func(v *model.Volume)
		want   plan.ShareState
	}{
		"imported":         {rwx, func(*model.Volume) {}, plan.ShareOpen},
		"importing":        {rwx, func(v *model.Volume) { v.Phase = "ImportInProgress" }, plan.ShareOpen},
		"import timed out": {rwx, func(v *model.Volume) { v.Phase, v.Created = "ImportInProgress", modeltest.Noon.Add(-time.Hour) }, plan.ShareClosed},
		"waits for a consumer": {rwx, func(v *model.Volume) {
			v.Phase, v.Created = model.VolumeWaitsForConsumer, modeltest.Noon.Add(-time.Hour)
		}, plan.ShareOpen},
		"failing":                   {rwx, func(v *model.Volume) { v.Phase, v.Restarts = "ImportInProgress", model.MaxImporterRestarts }, plan.ShareClosed},
		"failed":                    {rwx, func(v *model.Volume) { v.Phase = model.VolumeFailed }, plan.ShareClosed},
		"terminating":               {rwx, func(v *model.Volume) { v.Deleted = modeltest.Noon }, plan.ShareClosed},
		"different storage options": {rwx, func(v *model.Volume) { v.Share.Storage = "other" }, plan.ShareClosed},
		"newer format":              {rwx, func(v *model.Volume) { v.Share.Version++ }, plan.ShareClosed},
		"full":                      {rwx, func(v *model.Volume) { v.Share.Users = make([]model.VolumeUser, maxShareUsers) }, plan.ShareClosed},
		"no owner":                  {rwx, func(v *model.Volume) { v.Share.Owners = nil }, plan.ShareClosed},
		"not shared":                {rwx, func(v *model.Volume) { v.Share = nil }, plan.ShareClosed},
		"ReadWriteOnce":             {rwo, func(*model.Volume) {}, plan.ShareUnsupported},
		"no PVC yet":                {store.PVCState{}, func(v *model.Volume) { v.Created = modeltest.Noon }, plan.SharePending},
		"no PVC for too long":       {store.PVCState{}, func(*model.Volume) {}, plan.ShareClosed},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			v := modeltest.SharedVolume(modeltest.SharedMedium(model.MediaReady), model.VolumeUser{VM: "vm-9"})
			v.Share.Storage = s.storageFingerprint()
			tc.change(v)
			require.Equal(t, tc.want, shareStateOf(v, tc.pvc, s, modeltest.Noon))
		})
	}
	require.Equal(t, plan.ShareAbsent, shareStateOf((*model.Volume)(nil), store.PVCState{}, s, modeltest.Noon))
}
