package kubevirt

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

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// shareModel is a cluster with some VMs whose CD drives hold one of two images, and replicas that see old states of it.
type shareModel struct {
	t       *testing.T
	random  *rand.Rand
	options *mediaSettings
	version int
	media   map[int]*medium   // of each VM that there is
	volumes map[string]string // JSON by name
	views   []*shareView
	most    int // users that a volume has had at the same time
}

// shareView is what a replica has seen.
type shareView struct {
	media   map[int]*medium
	volumes map[string]*volumeRecord
}

const modelVMs = 4

func newShareModel(t *testing.T, seed uint64) *shareModel {
	c := &shareModel{
		t: t, random: rand.New(rand.NewPCG(seed, 1)), options: &mediaSettings{MediaOptions: MediaOptions{Share: true, AccessMode: "ReadWriteMany"}},
		media: map[int]*medium{}, volumes: map[string]string{},
	}
	for n := range modelVMs {
		c.media[n] = nil
	}
	for range 2 {
		c.views = append(c.views, &shareView{media: map[int]*medium{}, volumes: map[string]*volumeRecord{}})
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
	if i, there := c.media[n]; there {
		v.media[n] = i
	} else {
		delete(v.media, n)
	}
}

func (c *shareModel) seeVolume(v *shareView, name string) {
	if text, there := c.volumes[name]; there {
		v.volumes[name] = decoded[wireDataVolume, *volumeRecord](c.t, text)
	} else {
		delete(v.volumes, name)
	}
}

// machine is a VM as the replica knows it.
func (v *shareView) machine(n int) *machine {
	m := machineFor("off")
	m.name = fmt.Sprintf("node-%d", n)
	vm := *m.vm
	vm.key, vm.uid = m.key, vmUID(n)
	m.vm = &vm
	var volumes []*volumeRecord
	for _, r := range v.volumes {
		if slices.Contains(r.machines(), m.key) {
			volumes = append(volumes, r)
		}
	}
	m = withDrive(m, v.media[n], volumes...)
	if i := v.media[n]; i.is(mediaReady) {
		m.vm.template.slots = []slot{{device: redfish.MediaCd, claim: m.volumeInTemplate(redfish.MediaCd, i), hotpluggable: i.Hot}}
	}
	return m
}

func vmUID(n int) string { return "vm-" + strconv.Itoa(n) }

func (v *shareView) stands(s *mediaSettings) func(name string) shareState {
	return func(name string) shareState {
		return v.volumes[name].shareState(claimState{bytes: 1, many: true}, s, noon)
	}
}

// put changes a VM's medium if it is what the replica has read.
func (c *shareModel) put(v *shareView, n int, next *medium) {
	was, there := c.media[n]
	if there && was == v.media[n] {
		c.media[n] = next
		if c.random.IntN(2) == 0 {
			c.seeVM(v, n) // the answer is taken over; the other half dies before
		}
	}
}

// client inserts or ejects through a replica.
func (c *shareModel) client(v *shareView, n int) {
	i, known := v.media[n]
	switch {
	case !known:
	case !i.is(mediaEmpty):
		c.put(v, n, i.ejected(noon))
	default:
		c.version++
		next := medium{
			Version: sharedMediumVersion, ID: fmt.Sprintf("task%d", c.version), Insert: v.machine(n).nextInsert(redfish.MediaCd), State: mediaImporting,
			Image: imageURL, Size: 1, Source: fmt.Sprintf("f%d", c.random.IntN(2)), Since: noon,
		}
		next.Shared = pickShare(next, v.stands(c.options))
		c.put(v, n, &next)
	}
}

// work lets a replica take the next step of a VM.
func (c *shareModel) work(v *shareView, n int) mediaVerb {
	if _, known := v.media[n]; !known {
		return mediaWait
	}
	m, at := v.machine(n), atNoon
	at.share = v.stands(c.options)
	a := mediaStep(m, at)
	i := m.medium(redfish.MediaCd)
	switch a.do {
	case mediaWait:
	case mediaCreate:
		if !a.shared {
			i = i.alone()
		}
		c.create(m, i)
	case mediaJoin:
		r := v.volumes[i.sharedName()]
		c.patch(r.name, r.joined(m, m.use(redfish.MediaCd, i)))
	case mediaAttach:
		if m.volume(redfish.MediaCd).share == nil {
			i = i.alone()
		}
		c.put(v, n, i.attached(a.hot, noon))
	case mediaRemove:
		c.remove(m, a.volume)
	default:
		require.Fail(c.t, "an unexpected step", "%s of %+v", a.do, i)
	}
	return a.do
}

func (c *shareModel) create(m *machine, i *medium) {
	dv := c.options.dataVolume(m, redfish.MediaCd, i, i.Size)
	if _, there := c.volumes[dv.Name]; there {
		return
	}
	c.version++
	dv.UID, dv.ResourceVersion = types.UID("dv-"+strconv.Itoa(c.version)), strconv.Itoa(c.version)
	dv.CreationTimestamp, dv.Status.Phase = metav1.NewTime(noon), volumeSucceeded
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
func (c *shareModel) patch(name string, ops []operation) {
	text, there := c.volumes[name]
	if !there {
		return
	}
	body, err := json.Marshal(ops)
	require.NoError(c.t, err)
	patch, err := jsonpatch.DecodePatch(body)
	require.NoError(c.t, err)
	if changed, err := patch.Apply([]byte(text)); err == nil {
		c.version++
		c.volumes[name] = c.stamped(string(changed), fmt.Sprintf(`[{"op":"replace","path":"/metadata/resourceVersion","value":"%d"}]`, c.version))
		r := decoded[wireDataVolume, *volumeRecord](c.t, c.volumes[name])
		c.most = max(c.most, len(r.share.owners))
	}
}

// remove is what removeVolume asks of the API server.
func (c *shareModel) remove(m *machine, v *volumeRecord) {
	if v.share != nil && v.share.hasOthers(m.vm.uid) {
		c.patch(v.name, v.left(m.vm.uid))
		return
	}
	text, there := c.volumes[v.name]
	if !there {
		return
	}
	if now := decoded[wireDataVolume, *volumeRecord](c.t, text); now.uid == v.uid && (v.share == nil || now.version == v.version) {
		c.delete(v.name)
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
		r := decoded[wireDataVolume, *volumeRecord](c.t, text)
		if !r.deleted.IsZero() {
			delete(c.volumes, name) // its finalizers are done
			continue
		}
		gone := slices.IndexFunc(r.machines(), func(k key) bool { return !c.there(k.name) })
		switch {
		case gone < 0:
		case len(r.machines()) == 1:
			delete(c.volumes, name)
		default:
			place := slices.IndexFunc(r.share.owners, func(o volumeOwner) bool { return !c.there(o.name) })
			c.patch(name, []operation{{Op: "remove", Path: fmt.Sprintf("%s/%d", ownersPath, place)}})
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
	for n, i := range c.media {
		if !i.is(mediaReady) {
			continue
		}
		m := (&shareView{media: c.media}).machine(n)
		text, there := c.volumes[m.volumeInTemplate(redfish.MediaCd, i)]
		require.True(c.t, there, "the volume of node-%d is gone: %+v", n, i)
		r := decoded[wireDataVolume, *volumeRecord](c.t, text)
		require.True(c.t, r.deleted.IsZero(), "the volume of node-%d is being deleted: %+v", n, i)
		require.Equal(c.t, i.Source, r.source)
		require.Equal(c.t, i.Shared > 0, r.share.has(m.use(redfish.MediaCd, i)))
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
				if c.work(v, n) != mediaWait {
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
		for n, i := range c.media {
			require.False(t, i.is(mediaImporting), "seed %d: the import of node-%d does not end", seed, n)
			if !i.is(mediaEmpty) {
				c.media[n] = i.ejected(noon)
			}
		}
		c.settle()
		require.Empty(t, c.volumes, "seed %d: volumes are left over", seed)
		most = max(most, c.most)
	}
	require.GreaterOrEqual(t, most, tier.Size(modelVMs-1, modelVMs), "the most VMs that shared one volume")
}
