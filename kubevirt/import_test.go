package kubevirt

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// scripted returns a backend with m in its store, and the patches that it sends.
func scripted(t *testing.T, m *model.Machine) (*Backend, *[]string) {
	t.Helper()
	url, patches := apitest.RecordPatches(t, nil)
	b := backendOn(t, url, m)
	b.Now = func() time.Time { return modeltest.Noon }
	b.store.SetVolumesSynced("cp1", true)
	return b, patches
}

// A power-on must not begin to wait for an import that has failed meanwhile: nothing would end the waiting but a start.
func TestAPowerOnThatWaitsForAnImportTestsTheMedium(t *testing.T) {
	m := modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("importing"))
	b, patches := scripted(t, m)
	p := plan.Reset(m, redfish.ResetOn, plan.ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"})
	require.True(t, p.Pending)
	require.Len(t, p.Calls, 1)
	require.NoError(t, b.client.Do(t.Context(), m, p.Calls[0]))
	require.Contains(t, (*patches)[0], `{"op":"test","path":"/metadata/annotations/kubevirt-redfish.io~1media-cd","value":`+apitest.Quote(m.VM.Annotations.MediaCd)+`}`)
}

func TestWithoutVolumesNothingIsInserted(t *testing.T) {
	b := backendOn(t, "http://localhost:1", modeltest.MachineFor("off"))
	insert := func() error {
		_, err := b.handleOf(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: "http://192.0.2.1/a.iso"})
		return err
	}
	require.ErrorIs(t, insert(), redfish.ErrUnavailable, "no CDI")
	b.permissions.RecordDenied(kubeapi.WatchDataVolumes, "cp1")
	require.ErrorIs(t, insert(), redfish.ErrForbidden)
}

func TestMediaOfANewerFormatAreLeftAlone(t *testing.T) {
	m := modeltest.WithCD(modeltest.MachineFor("off"), modeltest.Medium("newer"))
	b, patches := scripted(t, m)
	require.ErrorIs(t, b.handleOf(t).EjectMedia(t.Context(), redfish.MediaCd), redfish.ErrConflict)
	step, err := b.media.NextStep(t.Context(), b.store.Get(m.Key))
	require.NoError(t, err)
	require.Equal(t, plan.MediaWait, step.Verb)
	require.Empty(t, *patches)
}

// Where volumes may not be made the first image fails in its task, and later ones at once, until they may.
func TestARefusedRightIsToldAtOnceFromThenOn(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	s := simulatedWith(t, sim.Options{Delays: quick()})
	allow := s.Faults().Add(sim.Rule{Verb: "create", Resource: "datavolumes", Deny: true})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.reaches(t, "node-1", holds(model.MediaFailed))
	_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	require.ErrorIs(t, err, redfish.ErrForbidden)
	require.ErrorContains(t, err, "The service has no RBAC permission to create datavolumes in the VM's namespace.")
	require.True(t, b.permissions.ShouldTry(kubeapi.CreateDataVolumes, "cp2"), "of another namespace nothing is known")
	allow()
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.reaches(t, "node-1", holds(model.MediaReady))
	require.True(t, b.permissions.ShouldTry(kubeapi.CreateDataVolumes, "cp1"))
}
