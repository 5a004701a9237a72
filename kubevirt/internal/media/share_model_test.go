package media

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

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

// shareModel is a cluster with some VMs whose CD drives hold one of two images, and replicas that see old states of it.
type shareModel struct {
	t       *testing.T
	random  *rand.Rand
	options *Settings
	version int
	media   map[int]*model.Medium // of each VM that there is
	volumes map[string]string     // JSON by name
	views   []*shareView
	most    int // users that a volume has had at the same time
}

// shareView is what a replica has seen.
type shareView struct {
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
		c.views = append(c.views, &shareView{media: map[int]*model.Medium{}, volumes: map[string]*model.Volume{}})
		c.see(c.views[len(c.views)-1])
	}
	return c
}

// see brings a replica up to date.
func (c *shareModel) see(v *shareView) {
	for n := range modelVMs {
		c.seeVM(v, n)
	}
	for _, name := range c.names(v) {
		c.seeVolume(v, name)
	}
}

// names are those of all volumes that there are, or that a replica thinks there are.
func (c *shareModel) names(v *shareView) []string {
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

func (c *shareModel) seeVM(v *shareView, n int) {
	if medium, present := c.media[n]; present {
		v.media[n] = medium
	} else {
		delete(v.media, n)
	}
}

func (c *shareModel) seeVolume(v *shareView, name string) {
	if text, present := c.volumes[name]; present {
		v.volumes[name] = modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text)
	} else {
		delete(v.volumes, name)
	}
}

// machine is a VM as the replica knows it.
func (v *shareView) machine(n int) *model.Machine {
	m := modeltest.MachineFor("off")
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

func (v *shareView) stands(s *Settings) func(name string) plan.ShareState {
	return func(name string) plan.ShareState {
		return shareStateOf(v.volumes[name], store.PVCState{Bytes: 1, ReadWriteMany: true}, s, modeltest.Noon)
	}
}

// put changes a VM's medium if it is what the replica has read.
func (c *shareModel) put(v *shareView, n int, next *model.Medium) {
	old, present := c.media[n]
	if present && old == v.media[n] {
		c.media[n] = next
		if c.random.IntN(2) == 0 {
			c.seeVM(v, n) // the answer is taken over; the other half dies before
		}
	}
}

// client inserts or ejects through a replica.
func (c *shareModel) client(v *shareView, n int) {
	medium, known := v.media[n]
	switch {
	case !known:
	case !medium.Is(model.MediaEmpty):
		c.put(v, n, medium.AsEjected(modeltest.Noon))
	default:
		c.version++
		next := model.Medium{
			Version: model.SharedMediumVersion, ID: fmt.Sprintf("task%d", c.version), Insertion: v.machine(n).NextInsertion(redfish.MediaCd), State: model.MediaImporting,
			Image: modeltest.ImageURL, Size: 1, Fingerprint: fmt.Sprintf("f%d", c.random.IntN(2)), Since: modeltest.Noon,
		}
		next.Shared = plan.ChooseSharedName(next, v.stands(c.options))
		c.put(v, n, &next)
	}
}

// work lets a replica take the next step of a VM.
func (c *shareModel) work(v *shareView, n int) plan.MediaVerb {
	if _, known := v.media[n]; !known {
		return plan.MediaWait
	}
	m, in := v.machine(n), atNoon
	in.ShareState = v.stands(c.options)
	step := plan.NextMediaStep(m, in)
	medium := m.Medium(redfish.MediaCd)
	switch step.Verb {
	case plan.MediaWait:
	case plan.MediaCreate:
		if !step.Shared {
			medium = medium.AsExclusive()
		}
		c.create(m, medium)
	case plan.MediaJoin:
		r := v.volumes[medium.SharedName()]
		c.patch(r.Name, plan.JoinOps(r, m, m.VolumeUser(redfish.MediaCd, medium)))
	case plan.MediaAttach:
		if m.Volume(redfish.MediaCd).Share == nil {
			medium = medium.AsExclusive()
		}
		c.put(v, n, medium.AsAttached(step.Hotpluggable, modeltest.Noon))
	case plan.MediaRelease:
		c.remove(m, step.Volume)
	default:
		require.Fail(c.t, "an unexpected step", "%s of %+v", step.Verb, medium)
	}
	return step.Verb
}

func (c *shareModel) create(m *model.Machine, medium *model.Medium) {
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

// stamped is a volume after a patch.
func (c *shareModel) stamped(text, ops string) string {
	patch, err := jsonpatch.DecodePatch([]byte(ops))
	require.NoError(c.t, err)
	changed, err := patch.Apply([]byte(text))
	require.NoError(c.t, err)
	return string(changed)
}

// patch changes a volume if the operations apply to what it is.
func (c *shareModel) patch(name string, ops []plan.Operation) {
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
		c.volumes[name] = c.stamped(string(changed), fmt.Sprintf(`[{"op":"replace","path":"/metadata/resourceVersion","value":"%d"}]`, c.version))
		r := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, c.volumes[name])
		c.most = max(c.most, len(r.Share.Owners))
	}
}

// remove is what removeVolume asks of the API server.
func (c *shareModel) remove(m *model.Machine, v *model.Volume) {
	if v.Share != nil && v.Share.HasOtherOwners(m.VM.UID) {
		c.patch(v.Name, plan.LeaveOps(v, m.VM.UID))
		return
	}
	text, present := c.volumes[v.Name]
	if !present {
		return
	}
	if now := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text); now.UID == v.UID && (v.Share == nil || now.ResourceVersion == v.ResourceVersion) {
		c.delete(v.Name)
	}
}

// delete takes a volume away, at once or in a while.
func (c *shareModel) delete(name string) {
	if c.random.IntN(2) == 0 {
		delete(c.volumes, name)
		return
	}
	c.version++
	c.volumes[name] = c.stamped(c.volumes[name], fmt.Sprintf(
		`[{"op":"add","path":"/metadata/deletionTimestamp","value":"2026-07-01T12:00:00Z"},{"op":"replace","path":"/metadata/resourceVersion","value":"%d"}]`, c.version))
}

// collect is the garbage collector: it takes VMs that are gone off the owners, and deletes volumes without any.
func (c *shareModel) collect() {
	for name, text := range c.volumes {
		r := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text)
		if !r.Deleted.IsZero() {
			delete(c.volumes, name) // its finalizers are done
			continue
		}
		gone := slices.IndexFunc(r.OwnerVMs(), func(k model.Key) bool { return !c.there(k.Name) })
		switch {
		case gone < 0:
		case len(r.OwnerVMs()) == 1:
			delete(c.volumes, name)
		default:
			place := slices.IndexFunc(r.Share.Owners, func(o model.VolumeOwner) bool { return !c.there(o.Name) })
			c.patch(name, []plan.Operation{{Op: "remove", Path: fmt.Sprintf("%s/%d", plan.OwnersPath, place)}})
		}
	}
}

func (c *shareModel) there(name string) bool {
	for n := range c.media {
		if name == fmt.Sprintf("node-%d", n) {
			return true
		}
	}
	return false
}

// safe requires that each medium that is in a machine has its volume, with its image.
func (c *shareModel) safe() {
	for n, medium := range c.media {
		if !medium.Is(model.MediaReady) {
			continue
		}
		m := (&shareView{media: c.media}).machine(n)
		text, present := c.volumes[m.AttachedVolumeName(redfish.MediaCd, medium)]
		require.True(c.t, present, "the volume of node-%d is gone: %+v", n, medium)
		r := modeltest.Decode[model.WireDataVolume, *model.Volume](c.t, text)
		require.True(c.t, r.Deleted.IsZero(), "the volume of node-%d is being deleted: %+v", n, medium)
		require.Equal(c.t, medium.Fingerprint, r.Fingerprint)
		require.Equal(c.t, medium.Shared > 0, r.Share.HasUser(m.VolumeUser(redfish.MediaCd, medium)))
	}
}

// settle lets everybody see everything and act until nothing happens any more.
func (c *shareModel) settle() {
	for idle, rounds := 0, 0; idle < 3; rounds++ {
		require.Less(c.t, rounds, 1000, "it never comes to rest")
		idle++
		c.collect()
		for _, v := range c.views {
			c.see(v)
			for n := range modelVMs {
				if c.work(v, n) != plan.MediaWait {
					idle = 0
				}
				c.safe()
			}
		}
	}
}

// Whatever replicas have seen of VMs and volumes when they act, a medium that is in a machine keeps its volume; and when
// all are ejected none is left.
func TestASharedVolumeStaysAsLongAsItIsUsedAndNoLonger(t *testing.T) {
	most := 0
	for seed := range tier.Size[uint64](30, 150) {
		c := newShareModel(t, seed)
		for range 300 {
			v, n := c.views[c.random.IntN(len(c.views))], c.random.IntN(modelVMs)
			switch what := c.random.IntN(100); {
			case what < 15:
				c.client(v, n)
			case what < 55:
				c.work(v, n)
			case what < 75:
				c.seeVM(v, n)
			case what < 90:
				if names := c.names(v); len(names) > 0 {
					c.seeVolume(v, names[c.random.IntN(len(names))])
				}
			case what < 99:
				c.collect()
			case len(c.media) > 2:
				delete(c.media, n) // somebody deletes the VM
			}
			c.safe()
		}
		c.settle()
		for n, medium := range c.media {
			require.False(t, medium.Is(model.MediaImporting), "seed %d: the import of node-%d does not end", seed, n)
			if !medium.Is(model.MediaEmpty) {
				c.media[n] = medium.AsEjected(modeltest.Noon)
			}
		}
		c.settle()
		require.Empty(t, c.volumes, "seed %d: volumes are left over", seed)
		most = max(most, c.most)
	}
	require.GreaterOrEqual(t, most, tier.Size(modelVMs-1, modelVMs), "the most VMs that shared one volume")
}
