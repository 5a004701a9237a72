package contract

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/pem"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	quantity "k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

type dataVolume struct {
	url         string // empty: a blank disk
	size        string // empty: 128Mi
	class       string
	volumeMode  string
	annotations map[string]any
	labels      map[string]any
	http        map[string]any // more fields of source.http
}

const bindNow = "cdi.kubevirt.io/storage.bind.immediate.requested"

func (d dataVolume) object(name string) object {
	source := object{"blank": object{}}
	if d.url != "" {
		fields := object{"url": d.url}
		maps.Copy(fields, d.http)
		source = object{"http": fields}
	}
	if d.size == "" {
		d.size = "128Mi"
	}
	storage := object{"resources": object{"requests": object{"storage": d.size}}}
	if d.volumeMode != "" {
		storage["volumeMode"], storage["accessModes"] = d.volumeMode, []any{"ReadWriteOnce"}
	}
	if d.class != "" {
		storage["storageClassName"] = d.class
	}
	return object{"apiVersion": "cdi.kubevirt.io/v1beta1", "kind": "DataVolume",
		"metadata": object{"name": name, "annotations": d.annotations, "labels": d.labels}, "spec": object{"source": source, "storage": storage}}
}

func (s *space) volume(name string, d dataVolume) object {
	s.Helper()
	return s.create(s.path(dataVolumes, ""), d.object(name))
}

func (s *space) dv(name string) object { return s.see(dataVolumes, name) }

func (s *space) dvPhase(name, want string) {
	s.Helper()
	s.eventually("phase of "+name, want, func() string { return s.dv(name).phase() })
}

// imported waits for the condition Running of an import to say that.
func (s *space) imported(name, pattern string) object {
	s.Helper()
	want := regexp.MustCompile(pattern)
	s.eventually("message of "+name, pattern, func() string {
		message := s.dv(name).entry("type", "Running", "status", "conditions").text("message")
		if want.MatchString(message) {
			return pattern
		}
		return s.dv(name).phase() + " " + message
	})
	return s.dv(name)
}

func TestDataVolume(t *testing.T) {
	s := gatesOn(t)
	images := serve(t)
	for name, check := range map[string]func(s *space, name string){
		"phases of an import with immediate binding":      images.phases,
		"a finished import binds its claim":               images.claim,
		"progress is a percentage":                        images.progress,
		"conditions of a finished import":                 images.conditions,
		"a blank disk needs no import":                    blankDisk,
		"the storage class decides, unset is the default": images.class,
		"a small image fits the size asked for":           images.size,
		"too small":                                       images.tooSmall,
		"404":                                             images.notFound,
		"refused connection":                              refused,
		"a failed import is tried again":                  triedAgain,
		"wrong checksum ends in Failed":                   images.wrongChecksum,
		"right checksum":                                  images.rightChecksum,
		"first consumer is waited for":                    images.firstConsumer,
		"binding at once on request":                      images.bindNow,
		"deleted while importing":                         images.deleted,
		"deleted, its claim goes":                         images.claimDeleted,
		"a machine waits for its import":                  images.machineWaits,
		"a machine with a failed import":                  images.machineFails,
		"a machine of a template's import":                images.template,
		"a claim of that name is in the way":              occupied,
		"two machines run from one volume":                images.twoMachines,
	} {
		s.row(name, func(s *space) { check(s, rowName(name)) })
	}
}

func (i images) phases(s *space, name string) {
	w := s.open(dataVolumes, named(name))
	s.volume(name, dataVolume{url: i.url + "/live.iso", annotations: words(map[string]string{guest.KeyImportRate: "10000000"})})
	seen := w.collect("Succeeded", func(e event) string { return e.Object.phase() })
	require.Contains(s, seen, "ImportInProgress")
	for _, phase := range seen {
		require.Contains(s, []string{"", "Pending", "PVCBound", "ImportScheduled", "ImportInProgress", "Succeeded"}, phase)
	}
}

func (i images) claim(s *space, name string) {
	dv := s.volume(name, dataVolume{url: i.url + "/live.iso", labels: object{"mine": "true"}})
	s.dvPhase(name, "Succeeded")
	require.Equal(s, name, s.dv(name).text("status", "claimName"))
	s.eventually("claim", "Bound", func() string { return s.see(claims, name).phase() })
	claim := s.get(claims, name)
	require.Equal(s, "ReadWriteOnce", claim.at("spec", "accessModes").([]any)[0])
	owner := claim.entry("kind", "DataVolume", "metadata", "ownerReferences")
	equalJSON(s, []any{dv.uid(), true, true}, []any{owner.text("uid"), owner.at("controller"), owner.at("blockOwnerDeletion")})
	require.NotEmpty(s, claim.text("status", "capacity", "storage"))
}

func (i images) progress(s *space, name string) {
	var seen atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Length", strconv.Itoa(len(i.live)))
		sent, _ := w.Write(i.live[:len(i.live)/2])
		for ; !seen.Load() && s.Context().Err() == nil; sent++ { // trickle until the test has seen a percentage
			_, _ = w.Write(i.live[sent : sent+1])
			w.(http.Flusher).Flush()
			time.Sleep(50 * time.Millisecond)
		}
		_, _ = w.Write(i.live[sent:])
	}))
	s.Cleanup(server.Close)
	s.volume(name, dataVolume{url: server.URL})
	percent := regexp.MustCompile(`^[1-9]\d?\.\d\d%$`)
	s.eventually("progress", "percent", func() string {
		return percent.ReplaceAllString(s.dv(name).text("status", "progress"), "percent")
	})
	seen.Store(true)
	s.dvPhase(name, "Succeeded")
	require.Equal(s, "100.0%", s.dv(name).text("status", "progress"))
}

func (i images) conditions(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso"})
	s.dvPhase(name, "Succeeded")
	s.eventually("conditions", "True True False Completed", func() string {
		dv := s.dv(name)
		running := dv.entry("type", "Running", "status", "conditions")
		return dv.condition("Bound") + " " + dv.condition("Ready") + " " + running.text("status") + " " + running.text("reason")
	})
}

func blankDisk(s *space, name string) {
	s.volume(name, dataVolume{})
	s.dvPhase(name, "Succeeded")
	s.eventually("claim", "Bound", func() string { return s.see(claims, name).phase() })
}

func (i images) class(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso"})
	s.volume(name+"-2", dataVolume{url: i.url + "/live.iso", class: s.immediate})
	s.dvPhase(name, "Succeeded")
	s.dvPhase(name+"-2", "Succeeded")
	require.Equal(s, s.immediate, s.get(claims, name).text("spec", "storageClassName"))
	require.Equal(s, s.immediate, s.get(claims, name+"-2").text("spec", "storageClassName"))
}

// size: CDI adds the overhead of a file system to what is asked for.
func (i images) size(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso", size: "128Mi"})
	s.dvPhase(name, "Succeeded")
	asked, err := quantity.ParseQuantity(s.get(claims, name).text("spec", "resources", "requests", "storage"))
	require.NoError(s, err)
	require.Greater(s, asked.Value(), int64(128*mebibyte))
}

const mebibyte = 1 << 20

// tooSmall: a file system needs more than CDI adds, and a Block volume is imported through one too.
func (i images) tooSmall(s *space, name string) {
	for name, mode := range map[string]string{name: "Filesystem", name + "-block": "Block"} {
		s.volume(name, dataVolume{url: i.url + "/live.iso", size: fmt.Sprint(len(i.live) + 16*mebibyte), volumeMode: mode})
		dv := s.imported(name, `^DataVolume too small to contain image$`)
		require.Equal(s, "False", dv.condition("Running"))
	}
}

func (i images) notFound(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/none.iso"})
	dv := s.imported(name, `^Unable to connect to http data source: expected status code 200, got 404. Status: 404 Not Found$`)
	require.Equal(s, "ImportInProgress", dv.phase())
	c := dv.entry("type", "Running", "status", "conditions")
	require.Equal(s, "False Error", c.text("status")+" "+c.text("reason"))
	s.eventually("restarts are counted", "true", func() string {
		n, _ := strconv.Atoi(s.dv(name).text("status", "restartCount"))
		return fmt.Sprint(n >= 2)
	})
}

func refused(s *space, name string) {
	listener, err := (&net.ListenConfig{}).Listen(s.Context(), "tcp", "127.0.0.1:0")
	require.NoError(s, err)
	require.NoError(s, listener.Close())
	s.volume(name, dataVolume{url: "http://" + listener.Addr().String() + "/live.iso"})
	require.Equal(s, "ImportInProgress", s.imported(name, `connection refused`).phase())
}

func triedAgain(s *space, name string) {
	var ready atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !ready.Load() {
			http.NotFound(w, r)
		}
	}))
	s.Cleanup(server.Close)
	s.volume(name, dataVolume{url: server.URL})
	s.imported(name, `got 404`)
	ready.Store(true)
	s.dvPhase(name, "Succeeded")
	n, err := strconv.Atoi(s.dv(name).text("status", "restartCount"))
	require.NoError(s, err)
	require.Positive(s, n)
}

func (i images) wrongChecksum(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso", http: object{"checksum": "md5:00000000000000000000000000000000"}})
	s.dvPhase(name, "Failed")
}

func (i images) rightChecksum(s *space, name string) {
	sum := sha256.Sum256(i.live)
	s.volume(name, dataVolume{url: i.url + "/live.iso", http: object{"checksum": "sha256:" + hex.EncodeToString(sum[:])}})
	s.dvPhase(name, "Succeeded")
}

func (i images) firstConsumer(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso", class: s.waiting})
	s.dvPhase(name, "WaitForFirstConsumer")
	s.eventually("claim", "Pending", func() string { return s.see(claims, name).phase() })
	s.stays("nobody uses it", "WaitForFirstConsumer", func() string { return s.dv(name).phase() })
	s.start(name, machine{disk: name})
	s.running(name)
	s.dvPhase(name, "Succeeded")
}

func (i images) bindNow(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso", class: s.waiting, annotations: object{bindNow: "true"}})
	s.dvPhase(name, "Succeeded")
}

func (i images) deleted(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso", annotations: words(map[string]string{guest.KeyImportRate: "1000"})})
	s.dvPhase(name, "ImportInProgress")
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	s.eventually("both are gone", "", func() string { return s.dv(name).uid() + s.see(claims, name).uid() })
}

func (i images) claimDeleted(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso"})
	s.dvPhase(name, "Succeeded")
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	s.eventually("both are gone", "", func() string { return s.dv(name).uid() + s.see(claims, name).uid() })
}

func (i images) machineWaits(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/live.iso", annotations: words(map[string]string{guest.KeyImportHold: "true"})})
	s.dvPhase(name, "ImportScheduled")
	s.start(name, machine{disk: name})
	s.printable(name, "Provisioning")
	s.stays("VMI waits", "Pending", func() string { return s.vmi(name).phase() })
	s.merge(dataVolumes, name, object{"metadata": object{"annotations": object{guest.KeyImportHold: nil}}})
	s.running(name)
}

func (i images) machineFails(s *space, name string) {
	s.volume(name, dataVolume{url: i.url + "/none.iso"})
	s.imported(name, `got 404`)
	s.start(name, machine{disk: name})
	s.printable(name, "DataVolumeError")
	s.eventually("VMI", "Pending", func() string { return s.vmi(name).phase() })
}

func (i images) template(s *space, name string) {
	made := s.start(name, machine{disk: name, edit: func(spec object) {
		template := dataVolume{url: i.url + "/live.iso"}.object(name)
		spec["dataVolumeTemplates"] = []any{object{"metadata": object{"name": name}, "spec": template["spec"]}}
	}})
	s.running(name)
	owner := s.dv(name).entry("kind", "VirtualMachine", "metadata", "ownerReferences")
	require.Equal(s, made.uid(), owner.text("uid"))
	require.Equal(s, "true", owner.text("controller"))
	require.Equal(s, 200, s.remove(vms, name, nil).code)
	s.eventually("all are gone", "", func() string {
		return s.vm(name).uid() + s.vmi(name).uid() + s.dv(name).uid() + s.see(claims, name).uid()
	})
}

// twoMachines have the same disc, which the storage lets several use at once: one from its start, one put in later.
func (i images) twoMachines(s *space, name string) {
	dv := dataVolume{url: i.url + "/live.iso"}.object(name)
	dv["spec"].(object)["storage"].(object)["accessModes"] = []any{"ReadWriteMany"}
	s.create(s.path(dataVolumes, ""), dv)
	s.dvPhase(name, "Succeeded")
	require.Equal(s, "ReadWriteMany", s.get(claims, name).at("spec", "accessModes").([]any)[0])
	one, two := name+"-1", name+"-2"
	s.start(one, machine{cd: name, cdFirst: true})
	s.start(two, machine{cd: emptyTray})
	s.running(one)
	s.running(two)
	s.merge(vms, two, discs(name))
	for _, machine := range []string{one, two} {
		s.eventually(machine+" has the disc", "Ready", func() string { return s.disc(machine) })
	}
	require.Equal(s, "202", s.call(one, "stop grace 0"))
	s.gone(one)
	s.stays("the other keeps it", "Running Ready", func() string { return s.vmi(two).phase() + " " + s.disc(two) })
}

func occupied(s *space, name string) {
	s.create(s.path(claims, ""), object{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": object{"name": name}, "spec": object{
		"accessModes": []any{"ReadWriteOnce"}, "resources": object{"requests": object{"storage": "16Mi"}},
	}})
	s.volume(name, dataVolume{})
	s.stays("nothing is taken over", "", func() string { return strings.ReplaceAll(s.dv(name).phase(), "Pending", "") })
}

func TestDataVolumeOverTLSWithCredentials(t *testing.T) {
	s := gatesOn(t)
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "u" || password != "p" || r.Header.Get("X-A") != "1" || r.Header.Get("X-B") != "2" {
			w.WriteHeader(http.StatusForbidden)
		}
	}))
	t.Cleanup(server.Close)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	s.create(s.path(configMaps, ""), object{"metadata": object{"name": "ca"}, "data": object{"ca.pem": string(ca)}})
	s.create(s.path(secrets, ""), object{"metadata": object{"name": "auth"}, "stringData": object{"accessKeyId": "u", "secretKey": "p"}})
	s.create(s.path(secrets, ""), object{"metadata": object{"name": "headers"}, "stringData": object{"b": "X-B: 2"}})
	for name, row := range map[string]struct {
		http   object
		failed string
	}{
		"CA known":       {object{"certConfigMap": "ca", "secretRef": "auth"}, ""},
		"not verified":   {object{"insecureSkipVerify": true, "secretRef": "auth"}, ""},
		"CA not known":   {object{"secretRef": "auth"}, "certificate signed by unknown authority"},
		"no credentials": {object{"certConfigMap": "ca"}, "got 403"},
	} {
		s.row(name, func(s *space) {
			row.http["extraHeaders"], row.http["secretExtraHeaders"] = []any{"X-A: 1"}, []any{"headers"}
			volume := rowName(strings.ToLower(name))
			s.volume(volume, dataVolume{url: server.URL, http: row.http})
			if row.failed == "" {
				s.dvPhase(volume, "Succeeded")
				return
			}
			s.imported(volume, row.failed)
		})
	}
}

// images is a web server with media.
type images struct {
	url  string
	live []byte
}

// image is a medium that says what it is.
func image(content string) []byte {
	first := "GUEST-CONTENT " + content + "\n"
	return append([]byte(first), make([]byte, 3*mebibyte-len(first))...)
}

func serve(t *testing.T) images {
	t.Helper()
	i := images{live: image("live")}
	media := map[string][]byte{
		"/live.iso":           i.live,
		"/installer.iso":      image("installer after=500ms then=reboot"),
		"/installer-stay.iso": image("installer after=100ms then=stay"),
		"/installer-off.iso":  image("installer after=100ms then=poweroff"),
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		content, ok := media[r.URL.Path]
		if !ok {
			http.NotFound(w, r)
			return
		}
		http.ServeContent(w, r, r.URL.Path, time.Time{}, strings.NewReader(string(content))) // with Content-Length, so that progress is known
	}))
	t.Cleanup(server.Close)
	i.url = server.URL
	return i
}
