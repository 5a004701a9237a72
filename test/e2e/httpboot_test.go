package e2e

import (
	"bytes"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

const httpBootID = "cp1.node-1"

type bootSettings = map[string]any

func httpBoot(enabled string, uri any) bootSettings {
	return bootSettings{"BootSourceOverrideTarget": "UefiHttp", "BootSourceOverrideEnabled": enabled, "HttpBootUri": uri}
}

// httpBootVM is node-1 of the default fleet, which is off, with an image server.
type httpBootVM struct {
	*testVM
	cluster *sim.Server
	images  *imageServer
}

func startHTTPBootVM(t *testing.T, gates map[string]bool) *httpBootVM {
	t.Helper()
	p, cluster := startFastCluster(t, sim.Options{Gates: gates})
	p.WaitPower(t, Admin, "cp1.node-0", "On")
	vm := &testVM{Product: p, namespace: "cp1", name: "node-1", virt: simcluster.Virt(t, cluster)}
	return &httpBootVM{testVM: vm, cluster: cluster, images: serveImages(t)}
}

func (b *httpBootVM) tryBoot(t *testing.T, boot bootSettings) Response {
	t.Helper()
	return b.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+httpBootID, map[string]any{"Boot": boot})
}

// setBoot returns the URI that the system reports afterwards.
func (b *httpBootVM) setBoot(t *testing.T, boot bootSettings) any {
	t.Helper()
	return b.patchSystem(t, map[string]any{"Boot": boot})["Boot"].(map[string]any)["HttpBootUri"]
}

func (b *httpBootVM) image(t *testing.T) any {
	t.Helper()
	return b.Get(t, Admin, cdURI(httpBootID))["Image"]
}

func (b *httpBootVM) startFrom(t *testing.T, device string) {
	t.Helper()
	b.reset(t, "On")
	b.WaitPower(t, Admin, httpBootID, "On")
	harness.Eventually(t, func() bool { return bootedFrom(t, b.cluster, b.name) == device }, "the guest boots from "+device)
}

func (b *httpBootVM) powerOff(t *testing.T) {
	t.Helper()
	b.reset(t, "ForceOff")
	b.WaitPower(t, Admin, httpBootID, "Off")
}

func (b *httpBootVM) waitNoImage(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool {
		return b.image(t) == nil && !strings.Contains(strings.Join(importObjects(t, b.cluster, "cp1"), " "), "kubevirt-redfish-")
	}, "the image and its volume are gone")
}

// Ironic's redfish-https interface neither clears the URI nor ejects anything.
func TestHTTPBootDeploymentLeavesNothingBehind(t *testing.T) {
	t.Parallel()
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			b := startHTTPBootVM(t, gates)
			uri := b.images.URL + "/slow/boot.iso?token=t0ken"
			require.Equal(t, uri, b.setBoot(t, httpBoot("Once", uri)))
			require.Equal(t, "Once UefiHttp UEFI", b.overrideState(t))
			require.Equal(t, http.StatusAccepted, b.Reset(t, Admin, httpBootID, "On").Status, "the start waits for the import")
			close(b.images.released)
			b.startFrom(t, markers.CdDisk)
			harness.Eventually(t, func() bool { return b.overrideState(t) == "Disabled None UEFI" }, "the override is consumed")

			require.Equal(t, uri, b.setBoot(t, bootSettings{"BootSourceOverrideTarget": "Hdd", "BootSourceOverrideEnabled": "Continuous"}))
			b.Quiet(t)
			require.Equal(t, uri, b.image(t), "the running guest keeps its image")
			b.powerOff(t)
			b.startFrom(t, "root")
			b.waitNoImage(t)
			require.NotContains(t, b.Log.String(), "t0ken")
		})
	}
}

func TestHTTPBootImageIsEjectedOnceTheVMIsOff(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	uri := b.images.URL + "/a.iso"
	b.setBoot(t, httpBoot("Once", uri))
	for range 2 {
		b.startFrom(t, markers.CdDisk)
		b.powerOff(t)
		b.waitNoImage(t)
		b.setOverride(t, "Once", "UefiHttp") // the URI is still set
	}
}

func TestHTTPBootPropertiesComeInAnyOrder(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	uri := b.images.URL + "/a.iso"
	steps := []bootSettings{{"HttpBootUri": uri}, {"BootSourceOverrideTarget": "UefiHttp"}, {"BootSourceOverrideEnabled": "Continuous"}}
	for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
		for _, i := range order {
			require.Nil(t, b.image(t), "nothing is imported before the override is complete: %v", order)
			b.setBoot(t, steps[i])
		}
		require.Equal(t, uri, b.image(t), order)
		require.Equal(t, "Continuous UefiHttp UEFI", b.overrideState(t))
		require.Nil(t, b.setBoot(t, bootSettings{"BootSourceOverrideTarget": "None", "BootSourceOverrideEnabled": "Disabled", "HttpBootUri": nil}))
	}
	b.waitNoImage(t)
}

func TestContinuousHTTPBootLastsUntilTheURIIsCleared(t *testing.T) {
	t.Parallel()
	for name, empty := range map[string]any{"null": nil, "empty": ""} {
		t.Run(name, func(t *testing.T) {
			b := startHTTPBootVM(t, nil)
			b.setBoot(t, httpBoot("Continuous", b.images.URL+"/slow/replaced.iso"))
			b.setBoot(t, bootSettings{"HttpBootUri": b.images.URL + "/a.iso"})
			b.startFrom(t, markers.CdDisk)
			b.powerOff(t)
			b.startFrom(t, markers.CdDisk)
			require.Equal(t, b.images.URL+"/a.iso", attachedImageURL(t, b.cluster, b.name))
			require.Nil(t, b.setBoot(t, httpBoot("Continuous", empty)))
			require.Contains(t, b.conditions(t), "Set HttpBootUri")
			b.powerOff(t)
			b.waitNoImage(t)
		})
	}
}

func TestHTTPBootImportsAgainOnlyIfTheImageChanged(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	var version atomic.Int64
	s := harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000+version.Load(), 0), bytes.NewReader(liveImage))
	}))
	arm := func() string {
		b.setBoot(t, httpBoot("Once", s.URL+"/a.iso"))
		b.waitCd(t, httpBootID, "Enabled")
		return b.vm(t).Annotations[markers.MediaCd]
	}
	first := arm()
	require.Equal(t, first, arm())
	version.Add(1)
	require.NotEqual(t, first, arm())
}

func TestHTTPBootLeavesTheClientsMediumAlone(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	uri := b.images.URL + "/a.iso"
	require.Equal(t, http.StatusAccepted, b.insert(t, httpBootID, uri).Status)
	a := b.tryBoot(t, httpBoot("Once", b.images.URL+"/b.iso"))
	require.Equal(t, http.StatusConflict, a.Status)
	require.Contains(t, a.Text, "eject it first")
	require.Equal(t, "Disabled None UEFI", b.overrideState(t))

	b.setBoot(t, httpBoot("Once", uri))
	b.startFrom(t, markers.CdDisk)
	b.powerOff(t)
	b.setBoot(t, bootSettings{"HttpBootUri": nil})
	require.Equal(t, uri, b.image(t))

	b.eject(t, httpBootID)
	b.setBoot(t, httpBoot("Once", uri))
	b.waitCd(t, httpBootID, "Enabled")
	require.Equal(t, http.StatusAccepted, b.insert(t, httpBootID, uri).Status, "the client takes the medium over")
	b.setOverride(t, "Disabled", "None")
	require.Equal(t, uri, b.image(t))
}

func TestImpossibleHTTPBootChangesNothing(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	withBIOS := httpBoot("Once", b.images.URL+"/a.iso")
	withBIOS["BootSourceOverrideMode"] = "Legacy"
	before := b.vm(t)
	for want, boot := range map[string]bootSettings{
		"no such image":               httpBoot("Once", b.images.URL+"/missing.iso"),
		"names an EFI program":        {"HttpBootUri": b.images.URL + "/bootx64.EFI"},
		"not an ISO image":            httpBoot("Once", serveBytes(t, make([]byte, 1<<20))),
		"boots only with BIOS":        httpBoot("Once", serveBytes(t, iso.Disc(iso.BIOS))),
		"without credentials":         httpBoot("Once", strings.Replace(b.images.URL, "//", "//me:s3cret@", 1)+"/a.iso"),
		"requires the boot mode UEFI": withBIOS,
	} {
		a := b.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+httpBootID, map[string]any{"Boot": boot, "AssetTag": "new"})
		require.Equal(t, http.StatusBadRequest, a.Status, a.Text)
		require.Contains(t, a.Text, want)
		require.Equal(t, before.Spec, b.vm(t).Spec, want)
		require.Equal(t, before.Annotations, b.vm(t).Annotations, want)
	}
	require.NotContains(t, b.Log.String(), "s3cret")
}

// serveBytes returns the URL of an image whose name says nothing about it.
func serveBytes(t *testing.T, image []byte) string {
	t.Helper()
	s := harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, bytes.NewReader(image))
	}))
	return s.URL + "/images/42"
}

func TestHTTPBootRecognizesAnISOByItsContent(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	b.setBoot(t, httpBoot("Once", serveBytes(t, iso.Disc(iso.UEFI))))
	b.startFrom(t, markers.CdDisk)
}

func TestFailedHTTPBootImportKeepsTheVMOff(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	b.setBoot(t, httpBoot("Once", b.images.URL+"/vanishing.iso"))
	b.waitCd(t, httpBootID, "Disabled")
	before := b.images.notFound.Load()
	on := b.Reset(t, Admin, httpBootID, "On")
	require.Contains(t, []int{http.StatusAccepted, http.StatusConflict}, on.Status, "the import can fail before the response: %s", on.Text)
	harness.Eventually(t, func() bool { return b.images.notFound.Load() > before }, "the import is retried")
	b.waitCd(t, httpBootID, "Disabled")
	require.Equal(t, "Off", b.Power(t, Admin, httpBootID))
	b.setBoot(t, bootSettings{"HttpBootUri": b.images.URL + "/a.iso"})
	b.startFrom(t, markers.CdDisk)
}

// A client that sends the target first meets the URI of the previous deployment, whose image is gone.
func TestOutdatedHTTPBootURICanBeReplacedAfterTheTarget(t *testing.T) {
	t.Parallel()
	b := startHTTPBootVM(t, nil)
	b.setBoot(t, bootSettings{"HttpBootUri": b.images.URL + "/missing.iso"})
	b.setOverride(t, "Once", "UefiHttp")
	a := b.Reset(t, Admin, httpBootID, "On")
	require.Equal(t, http.StatusConflict, a.Status)
	require.Contains(t, a.Text, "no such image")
	b.setBoot(t, bootSettings{"HttpBootUri": b.images.URL + "/a.iso"})
	b.startFrom(t, markers.CdDisk)
}

func TestHTTPBootURIMustBeAnAllowedSource(t *testing.T) {
	t.Parallel()
	p, _ := startFastCluster(t, sim.Options{}, func(c *Config) { c.Media.Sources.Policy.Schemes = []string{"https"} })
	uri := serveImages(t).URL + "/a.iso"
	for _, boot := range []bootSettings{httpBoot("Once", uri), {"HttpBootUri": uri}} {
		a := p.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+httpBootID, map[string]any{"Boot": boot})
		require.Equal(t, http.StatusBadRequest, a.Status, a.Text)
		require.Contains(t, a.Text, "#/Boot/HttpBootUri")
	}
}
