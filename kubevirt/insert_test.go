package kubevirt

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestNewContentIsNoticedOfASourceThatDidNotAnswerAtFirst(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	var asked, age atomic.Int64
	images.HandleFunc("/x.iso", func(w http.ResponseWriter, r *http.Request) {
		if asked.Add(1) <= 2 { // HEAD and GET of the request
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		http.ServeContent(w, r, "x.iso", time.Unix(1_700_000_000+age.Load(), 0), strings.NewReader(isoText))
	})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/x.iso")
	b.reaches(t, "node-1", holds(model.MediaReady))
	require.Empty(t, b.insert(t, "node-1", images.URL+"/x.iso"))
	age.Store(60)
	require.NotEmpty(t, b.insert(t, "node-1", images.URL+"/x.iso"))
}

func TestAnUnverifiedImageIsImportedAnewWhenItIsToBeVerified(t *testing.T) {
	t.Parallel()
	images := servesSecurely(t)
	release := images.holds("/held.iso")
	what := redfish.Medium{Image: images.URL + "/held.iso", Verify: new(true)}
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).runWith(t, fromHere)
	b.insertUnverified(t, redfish.MediaCd, what)
	_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, what)
	require.ErrorIs(t, err, redfish.ErrConflict, "while it is being imported")
	release()
	b.reaches(t, "node-1", holds(model.MediaReady))
	task, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, what)
	require.NoError(t, err)
	require.NotEmpty(t, task)
}

func TestAVolumeWhoseSecretCannotBeMadeGoesAtOnce(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	s.Faults().Add(sim.Rule{Verb: "create", Resource: "secrets", Status: http.StatusInternalServerError})
	_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso", UserName: "me", Password: "s3cret"})
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.Contains(t, s.wrote(), "DELETE datavolumes")
}

// A client that writes a device back as it has read it has no password to send.
func TestAMediumWithCredentialsCanBeWrittenBack(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	images.guards("/guarded.iso")
	b, _ := s.runWith(t, fromHere)
	for _, password := range []string{"s3cret", ""} {
		_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/guarded.iso", UserName: "me", Password: password})
		require.NoError(t, err)
		b.reaches(t, "node-1", holds(model.MediaReady))
	}
}
