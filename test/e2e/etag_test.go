package e2e

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// With the gates on the drive and its position outlast an eject. With them off both go.
func TestIfMatchFailsForAMovedCDButNotForMediaOrPower(t *testing.T) {
	t.Parallel()
	const id = "cp1.node-1"
	const uri = "/redfish/v1/Systems/" + id
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			p, _ := startFastCluster(t, sim.Options{Gates: gates})
			images := serveImages(t).URL
			patchAfter := func(read, body map[string]any) Response {
				return p.with(BasicHeader(Admin)).With(http.Header{"If-Match": {read["@odata.etag"].(string)}}).Do(t, "PATCH "+uri, body)
			}
			unchanged := map[string]any{"IndicatorLED": "Off"}
			insert := func() { p.insert(t, id, images+"/a.iso"); p.waitCd(t, id, "Enabled") }
			eject := func() { p.eject(t, id) }
			requireTagsOutlast := func(steps ...func()) {
				var reads []map[string]any
				for i, step := range steps {
					reads = append(reads, p.Get(t, Admin, uri))
					step()
					for j, read := range reads {
						require.Equal(t, http.StatusOK, patchAfter(read, unchanged).Status, "read before step %d, sent after step %d", j, i)
					}
				}
			}
			// rotate moves the first n devices to the end, or the last one to the front for -1.
			rotate := func(n int) {
				read := p.Get(t, Admin, uri)
				order := read["Boot"].(map[string]any)["BootOrder"].([]any)
				n = (n + len(order)) % len(order)
				moved := patchAfter(read, map[string]any{"Boot": map[string]any{"BootOrder": slices.Concat(order[n:], order[:n])}})
				require.Equal(t, http.StatusOK, moved.Status, moved.Text)
				require.Equal(t, http.StatusPreconditionFailed, patchAfter(read, unchanged).Status)
			}

			powerOn := func() { p.Reset(t, Admin, id, "On"); p.WaitPower(t, Admin, id, "On") }
			requireTagsOutlast(insert, powerOn, eject, insert)
			rotate(-1)
			rotate(1)
			rotate(-1)
			cdFirst := p.Get(t, Admin, uri)
			replaceSlowly := func() { require.Equal(t, http.StatusAccepted, p.replace(t, id, images+"/slow/b.iso").Status) }
			requireTagsOutlast(replaceSlowly, eject, insert, eject)
			written := patchAfter(cdFirst, cdFirst)
			require.Equal(t, http.StatusOK, written.Status, written.Text)
		})
	}
}
