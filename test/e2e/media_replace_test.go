package e2e

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func (p *Product) replace(t testing.TB, id, image string) Response {
	t.Helper()
	body := map[string]any{"Image": image, "Oem": map[string]any{"KubeVirt": map[string]bool{"Replace": true}}}
	return p.Do(t, Admin, http.MethodPost, cdURI(id)+"/Actions/VirtualMedia.InsertMedia", body)
}

func TestReplacingKeepsTheOldMediumIfTheNewOneIsRefused(t *testing.T) {
	t.Parallel()
	const id = "cp1.node-0"
	p, cluster := startFastCluster(t, sim.Options{})
	s, before := serveImages(t), importObjects(t, cluster, "cp1")
	require.Equal(t, http.StatusAccepted, p.replace(t, id, s.URL+"/old.iso").Status)
	p.waitCd(t, id, "Enabled")
	old := importObjects(t, cluster, "cp1")

	require.Equal(t, http.StatusBadRequest, p.replace(t, id, s.URL+"/missing.iso").Status)
	require.Equal(t, http.StatusNoContent, p.replace(t, id, s.URL+"/old.iso").Status)
	invalid := map[string]any{"Image": s.URL + "/new.iso", "Oem": map[string]any{"KubeVirt": map[string]string{"Replace": "yes"}}}
	require.Contains(t, p.Do(t, Admin, http.MethodPost, cdURI(id)+"/Actions/VirtualMedia.InsertMedia", invalid).Text, "must be true or false")
	require.Equal(t, http.StatusConflict, p.insert(t, id, s.URL+"/new.iso").Status)
	require.Equal(t, s.URL+"/old.iso", attachedImageURL(t, cluster, "node-0"))

	require.Equal(t, http.StatusAccepted, p.replace(t, id, s.URL+"/new.iso").Status)
	p.waitCd(t, id, "Enabled")
	require.Equal(t, s.URL+"/new.iso", attachedImageURL(t, cluster, "node-0"))
	require.Less(t, p.Reset(t, Admin, id, "ForceOff").Status, http.StatusMultipleChoices)
	harness.Eventually(t, func() bool {
		return !slices.ContainsFunc(importObjects(t, cluster, "cp1"), func(name string) bool {
			return slices.Contains(old, name) && !slices.Contains(before, name)
		})
	}, "the old volume remains")
}

func TestPendingStartWaitsForTheReplacement(t *testing.T) {
	t.Parallel()
	const id = "cp1.node-1"
	for name, gates := range map[string]bool{"gates on": true, "gates off": false} {
		t.Run(name, func(t *testing.T) {
			p, cluster := startFastCluster(t, sim.Options{Gates: map[string]bool{"RebootPolicy": gates, "DeclarativeHotplugVolumes": gates}})
			s := serveImages(t)
			require.Equal(t, http.StatusAccepted, p.insert(t, id, s.URL+"/slow/old.iso").Status)
			boot := map[string]any{"Boot": map[string]any{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}}
			require.Less(t, p.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+id, boot).Status, http.StatusMultipleChoices)
			require.Equal(t, http.StatusAccepted, p.Reset(t, Admin, id, "On").Status)
			require.Equal(t, http.StatusAccepted, p.replace(t, id, s.URL+"/new.iso").Status)
			harness.Eventually(t, func() bool { return strings.HasSuffix(bootedFrom(t, cluster, "node-1"), "-cd") })
			require.Equal(t, s.URL+"/new.iso", attachedImageURL(t, cluster, "node-1"))
		})
	}
}
