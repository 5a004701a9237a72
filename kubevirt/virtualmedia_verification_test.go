package kubevirt

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

func TestOnlyTheClientSendsALoginToAnUnverifiedSource(t *testing.T) {
	t.Parallel()
	for name, configure := range map[string]func(*Options){
		"allow_insecure_tls": func(o *Options) { o.Media.Unverified = true },
		"insecure_hosts":     func(o *Options) { o.Media.InsecureHosts = imagesource.HostList{"127.0.0.0/8"} },
	} {
		t.Run(name, func(t *testing.T) {
			images := startTLSImageServer(t)
			var logins atomic.Int32
			images.HandleFunc("/private.iso", func(w http.ResponseWriter, r *http.Request) {
				logins.Add(1)
				serveISO(w, r)
			})
			b, _ := startCluster(t).startReplicaWith(t, loopbackMedia, configure)
			medium := redfish.Medium{Image: images.URL + "/private.iso", UserName: "me", Password: "s3cret"}

			_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, medium)
			require.ErrorContains(t, err, "not signed by a trusted CA")
			_, _, err = b.systemNamed(t, "node-1").BootImage(t.Context(), medium, redfish.ResetOn, oem.BootImageOptions{OverwriteData: true})
			require.ErrorContains(t, err, "not signed by a trusted CA")
			require.Zero(t, logins.Load())

			require.NoError(t, b.systemNamed(t, "node-1").VerifyMedia(t.Context(), redfish.MediaCd, new(false)))
			_, err = b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, medium)
			require.NoError(t, err, "the device skips verification")
			medium.Verify = new(false)
			_, err = b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaUSB, medium)
			require.NoError(t, err, "the request skips verification")
		})
	}
}

func TestOnlyInsecureHostsAreNotVerified(t *testing.T) {
	t.Parallel()
	images := startTLSImageServer(t)
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia, func(o *Options) { o.Media.InsecureHosts = imagesource.HostList{"127.0.0.1"} })
	insert := func(medium redfish.Medium) error {
		_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, medium)
		return err
	}
	listed := images.URL + "/a.iso"
	require.ErrorIs(t, insert(redfish.Medium{Image: strings.Replace(listed, "127.0.0.1", "localhost", 1)}), redfish.ErrInvalid)
	require.ErrorIs(t, insert(redfish.Medium{Image: listed, Verify: new(true)}), redfish.ErrInvalid)
	require.True(t, b.virtualMedia(t, "node-1", redfish.MediaCd).Verify)

	require.NoError(t, b.systemNamed(t, "node-1").VerifyMedia(t.Context(), redfish.MediaCd, new(true)))
	require.ErrorIs(t, insert(redfish.Medium{Image: listed}), redfish.ErrInvalid, "the device demands verification")
	require.NoError(t, b.systemNamed(t, "node-1").VerifyMedia(t.Context(), redfish.MediaCd, nil))
	require.NoError(t, insert(redfish.Medium{Image: listed}))
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	require.False(t, b.virtualMedia(t, "node-1", redfish.MediaCd).Verify)
}

func TestWebServicesAnswerIsNoImage(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	service := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = io.WriteString(w, `{"token":"s3cret"}`)
	}))
	t.Cleanup(service.Close)
	for _, device := range model.MediaDevices {
		_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), device, redfish.Medium{Image: service.URL + "/a.iso"})
		require.ErrorIs(t, err, redfish.ErrInvalid)
		require.ErrorContains(t, err, "text")
		require.NotContains(t, err.Error(), "s3cret")
	}
	require.Empty(t, s.takeWrites())
}
