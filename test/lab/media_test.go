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

// image is a medium of a program: the line that says what it is, and padding.
func image(program string) []byte {
	return append([]byte("GUEST-CONTENT "+program+"\n"), bytes.Repeat([]byte{0}, 3*mebibyte)...)
}

// serve serves images by path; what is not there is 404.
func serve(t *testing.T, images map[string][]byte) string {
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

// volume makes a DataVolume; without a URL it is a blank disk.
func (s space) volume(name, url string) {
	s.Helper()
	source := map[string]any{"blank": map[string]any{}}
	if url != "" {
		source = map[string]any{"http": map[string]any{"url": url}}
	}
	storage := map[string]any{"resources": map[string]any{"requests": map[string]any{"storage": "128Mi"}}}
	s.create(cdi, "datavolumes", kube.Object{"apiVersion": "cdi.kubevirt.io/v1beta1", "kind": "DataVolume",
		"metadata": map[string]any{"name": name}, "spec": map[string]any{"source": source, "storage": storage}})
}

func (s space) dv(name string) kube.Object { s.Helper(); return s.get(cdi, "datavolumes", name) }
func (s space) pvc(name string) kube.Object {
	s.Helper()
	return s.get(core, "persistentvolumeclaims", name)
}

func (s space) dvPhase(name, want string) {
	s.Helper()
	s.eventually("phase of "+name, want, func() string { return s.dv(name).Text("status", "phase") })
}

func TestImport(t *testing.T) {
	t.Parallel()
	live := image("live")
	url := serve(t, map[string][]byte{"/live.iso": live})
	for name, check := range map[string]func(space){
		"content and program of the medium are told": func(s space) {
			s.volume("v", url+"/live.iso")
			s.dvPhase("v", "Succeeded")
			sum := sha256.Sum256(live)
			require.Equal(s, hex.EncodeToString(sum[:]), note(s.pvc("v"), "content-sha256"))
			require.Equal(s, "live", note(s.pvc("v"), "content"))
			require.Equal(s, "Bound", s.pvc("v").Text("status", "phase"))
		},
		"only from loopback": func(s space) {
			s.volume("v", "http://192.0.2.1/live.iso")
			s.eventually("refused", "true", func() string {
				return fmt.Sprint(strings.Contains(condition(s.dv("v"), "Running").Text("message"), "192.0.2.1:80 is not a loopback address"))
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check(newSpace(t))
		})
	}
}

func TestInstallerWithTerminateGivesANewVMIWithTheBootOrderPatchedMeanwhile(t *testing.T) {
	t.Parallel()
	s := newSpace(t)
	url := serve(t, map[string][]byte{"/installer.iso": image("installer after=2s then=reboot")})
	s.volume("disk", "")
	s.volume("iso", url+"/installer.iso")
	s.dvPhase("iso", "Succeeded")
	s.start("vm", machine{disk: "disk", cd: "iso", cdFirst: true, reboot: "Terminate"})
	s.bootedFrom("vm", "cd")
	before := s.vmi("vm")
	s.patch(kubevirt, onVM, "vm", kube.Object{"spec": machine{disk: "disk", cd: "iso", reboot: "Terminate"}.object("vm")["spec"]})
	s.eventually("a new VMI from disk", "root true", func() string {
		now := s.vmi("vm")
		if uid(now) == uid(before) {
			return note(now, "booted-from")
		}
		return note(now, "booted-from") + " true"
	})
	require.Equal(t, "os", note(s.pvc("disk"), "content"))
	require.Equal(t, "cd", note(s.pvc("disk"), "installed-from"))
	require.Contains(t, s.guestLog("vm"), `end=off why="installer reboot with rebootPolicy Terminate"`)
}
