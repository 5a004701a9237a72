package lab_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/kube"
)

const mebibyte = 1 << 20

// newImage returns a GUEST-CONTENT header followed by padding.
func newImage(program string) []byte {
	return append([]byte("GUEST-CONTENT "+program+"\n"), bytes.Repeat([]byte{0}, 3*mebibyte)...)
}

// serveImages serves images by path and returns the server's URL.
func serveImages(t *testing.T, images map[string][]byte) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		content, ok := images[r.URL.Path]
		if !ok {
			http.NotFound(w, r)
			return
		}
		http.ServeContent(w, r, r.URL.Path, time.Time{}, bytes.NewReader(content)) // with Content-Length, so that progress is known
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// createDataVolume imports url, or creates a blank disk if url is empty.
func (s testNamespace) createDataVolume(name, url string) {
	s.Helper()
	source := map[string]any{"blank": map[string]any{}}
	if url != "" {
		source = map[string]any{"http": map[string]any{"url": url}}
	}
	storage := map[string]any{"resources": map[string]any{"requests": map[string]any{"storage": "128Mi"}}}
	s.create(cdi, "datavolumes", kube.Object{"apiVersion": "cdi.kubevirt.io/v1beta1", "kind": "DataVolume",
		"metadata": map[string]any{"name": name}, "spec": map[string]any{"source": source, "storage": storage}})
}

func (s testNamespace) dv(name string) kube.Object {
	s.Helper()
	return s.get(cdi, "datavolumes", name)
}
func (s testNamespace) pvc(name string) kube.Object {
	s.Helper()
	return s.get(core, "persistentvolumeclaims", name)
}

func (s testNamespace) waitForDVPhase(name, want string) {
	s.Helper()
	s.eventually("phase of "+name, want, func() string { return s.dv(name).Text("status", "phase") })
}

func TestImport(t *testing.T) {
	t.Parallel()
	live := newImage("live")
	url := serveImages(t, map[string][]byte{"/live.iso": live})
	for name, check := range map[string]func(testNamespace){
		"records digest and content on the PVC": func(s testNamespace) {
			s.createDataVolume("v", url+"/live.iso")
			s.waitForDVPhase("v", "Succeeded")
			sum := sha256.Sum256(live)
			require.Equal(s, hex.EncodeToString(sum[:]), guestAnnotation(s.pvc("v"), "content-sha256"))
			require.Equal(s, "live", guestAnnotation(s.pvc("v"), "content"))
			require.Equal(s, "Bound", s.pvc("v").Text("status", "phase"))
		},
		"only from loopback": func(s testNamespace) {
			s.createDataVolume("v", "http://192.0.2.1/live.iso")
			s.eventually("refused", "true", func() string {
				return fmt.Sprint(strings.Contains(condition(s.dv("v"), "Running").Text("message"), "192.0.2.1:80 is not a loopback address"))
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check(newNamespace(t))
		})
	}
}

func TestTerminateRebootAppliesPatchedBootOrder(t *testing.T) {
	t.Parallel()
	s := newNamespace(t)
	url := serveImages(t, map[string][]byte{"/installer.iso": newImage("installer after=2s then=reboot")})
	s.createDataVolume("disk", "")
	s.createDataVolume("iso", url+"/installer.iso")
	s.waitForDVPhase("iso", "Succeeded")
	s.createVM("vm", vmSpec{disk: "disk", cd: "iso", cdFirst: true, reboot: "Terminate"})
	s.waitBootedFrom("vm", "cd")
	before := s.vmi("vm")
	s.patch(kubevirt, vms, "vm", kube.Object{"spec": vmSpec{disk: "disk", cd: "iso", reboot: "Terminate"}.object("vm")["spec"]})
	s.eventually("a new VMI from disk", "root true", func() string {
		current := s.vmi("vm")
		if uid(current) == uid(before) {
			return guestAnnotation(current, "booted-from")
		}
		return guestAnnotation(current, "booted-from") + " true"
	})
	require.Equal(t, "os", guestAnnotation(s.pvc("disk"), "content"))
	require.Equal(t, "cd", guestAnnotation(s.pvc("disk"), "installed-from"))
	require.Contains(t, s.guestLog("vm"), `end=off why="installer reboot with rebootPolicy Terminate"`)
}
