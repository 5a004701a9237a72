package contract

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/pem"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	quantity "k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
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

const bindImmediate = "cdi.kubevirt.io/storage.bind.immediate.requested"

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

func (s *testNS) createDV(name string, d dataVolume) object {
	s.Helper()
	return s.create(s.path(dataVolumes, ""), d.object(name))
}

func (s *testNS) dv(name string) object { return s.cached(dataVolumes, name) }

func (s *testNS) waitDVPhase(name, want string) {
	s.Helper()
	s.eventually("phase of "+name, want, func() string { return s.dv(name).phase() })
}

// waitImportMessage waits until the message of the Running condition matches pattern, and returns that version
// of the DataVolume.
func (s *testNS) waitImportMessage(name, pattern string) (dv object) {
	s.Helper()
	want := regexp.MustCompile(pattern)
	s.eventually("message of "+name, pattern, func() string {
		dv = s.dv(name)
		message := dv.find("type", "Running", "status", "conditions").text("message")
		if want.MatchString(message) {
			return pattern
		}
		return dv.phase() + " " + message
	})
	return dv
}

func TestDataVolume(t *testing.T) {
	s := gatesOn(t)
	images := startImageServer(t)
	for name, check := range map[string]func(s *testNS, name string){
		"phases of an import with immediate binding": images.importPhases,
		"a finished import binds its PVC":            images.pvcBound,
		"progress is a percentage":                   images.progress,
		"conditions of a finished import":            images.conditions,
		"a blank disk needs no import":               blankDisk,
		"explicit and default storage class":         images.storageClass,
		"size includes file system overhead":         images.sizeOverhead,
		"too small":                                  images.tooSmall,
		"404":                                        images.notFound,
		"refused connection":                         connectionRefused,
		"a failed import is retried":                 importRetried,
		"wrong checksum ends in Failed":              images.wrongChecksum,
		"right checksum":                             images.rightChecksum,
		"waits for the first consumer":               images.firstConsumer,
		"immediate binding on request":               images.immediateBinding,
		"a selected node needs no consumer":          images.selectedNode,
		"deleted while importing":                    images.deleteWhileImporting,
		"deletion removes the PVC":                   images.deleteRemovesPVC,
		"a VM waits for its import":                  images.vmWaitsForImport,
		"a VM with a failed import":                  images.vmWithFailedImport,
		"a VM with a dataVolumeTemplate":             images.dataVolumeTemplate,
		"a PVC with the same name exists":            pvcNameTaken,
		"two VMs share one volume":                   images.sharedVolume,
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}

func (i imageServer) importPhases(s *testNS, name string) {
	w := s.watch(dataVolumes, byName(name))
	s.createDV(name, dataVolume{url: i.url + "/live.iso", annotations: toObject(map[string]string{guest.KeyImportRate: "10000000"})})
	seen := w.collect("Succeeded", func(e event) string { return e.Object.phase() })
	require.Contains(s, seen, "ImportInProgress")
	for _, phase := range seen {
		require.Contains(s, []string{"", "Pending", "PVCBound", "ImportScheduled", "ImportInProgress", "Succeeded"}, phase)
	}
}

func (i imageServer) pvcBound(s *testNS, name string) {
	dv := s.createDV(name, dataVolume{url: i.url + "/live.iso", labels: object{"mine": "true"}})
	s.waitDVPhase(name, "Succeeded")
	require.Equal(s, name, s.dv(name).text("status", "claimName"))
	s.eventually("PVC", "Bound", func() string { return s.cached(pvcs, name).phase() })
	pvc := s.get(pvcs, name)
	require.Equal(s, "ReadWriteOnce", pvc.at("spec", "accessModes").([]any)[0])
	owner := pvc.find("kind", "DataVolume", "metadata", "ownerReferences")
	equalJSON(s, []any{dv.uid(), true, true}, []any{owner.text("uid"), owner.at("controller"), owner.at("blockOwnerDeletion")})
	require.NotEmpty(s, pvc.text("status", "capacity", "storage"))
}

func (i imageServer) progress(s *testNS, name string) {
	var seen atomic.Bool
	server := harness.Serve(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Length", strconv.Itoa(len(i.live)))
		sent, _ := w.Write(i.live[:len(i.live)/2])
		for ; !seen.Load() && s.Context().Err() == nil; sent++ { // trickle until the test has seen a percentage
			_, _ = w.Write(i.live[sent : sent+1])
			w.(http.Flusher).Flush()
			time.Sleep(50 * time.Millisecond)
		}
		_, _ = w.Write(i.live[sent:])
	}))
	s.createDV(name, dataVolume{url: server.URL})
	percent := regexp.MustCompile(`^[1-9]\d?\.\d\d%$`)
	s.eventually("progress", "percent", func() string {
		return percent.ReplaceAllString(s.dv(name).text("status", "progress"), "percent")
	})
	seen.Store(true)
	s.waitDVPhase(name, "Succeeded")
	require.Equal(s, "100.0%", s.dv(name).text("status", "progress"))
}

func (i imageServer) conditions(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso"})
	s.waitDVPhase(name, "Succeeded")
	s.eventually("conditions", "True True False Completed", func() string {
		dv := s.dv(name)
		running := dv.find("type", "Running", "status", "conditions")
		return dv.condition("Bound") + " " + dv.condition("Ready") + " " + running.text("status") + " " + running.text("reason")
	})
}

func blankDisk(s *testNS, name string) {
	s.createDV(name, dataVolume{})
	s.waitDVPhase(name, "Succeeded")
	s.eventually("PVC", "Bound", func() string { return s.cached(pvcs, name).phase() })
}

func (i imageServer) storageClass(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso"})
	s.createDV(name+"-2", dataVolume{url: i.url + "/live.iso", class: s.immediateClass})
	s.waitDVPhase(name, "Succeeded")
	s.waitDVPhase(name+"-2", "Succeeded")
	require.Equal(s, s.immediateClass, s.get(pvcs, name).text("spec", "storageClassName"))
	require.Equal(s, s.immediateClass, s.get(pvcs, name+"-2").text("spec", "storageClassName"))
}

func (i imageServer) sizeOverhead(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso", size: "128Mi"})
	s.waitDVPhase(name, "Succeeded")
	requested, err := quantity.ParseQuantity(s.get(pvcs, name).text("spec", "resources", "requests", "storage"))
	require.NoError(s, err)
	require.Greater(s, requested.Value(), int64(128*mebibyte))
}

const mebibyte = 1 << 20

// A file system needs more overhead than CDI adds, and Block volumes are imported through one too.
func (i imageServer) tooSmall(s *testNS, name string) {
	for name, mode := range map[string]string{name: "Filesystem", name + "-block": "Block"} {
		s.createDV(name, dataVolume{url: i.url + "/live.iso", size: fmt.Sprint(len(i.live) + 16*mebibyte), volumeMode: mode})
		dv := s.waitImportMessage(name, `^DataVolume too small to contain image$`)
		require.Equal(s, "False", dv.condition("Running"))
	}
}

func (i imageServer) notFound(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/none.iso"})
	dv := s.waitImportMessage(name, `^Unable to connect to http data source: expected status code 200, got 404. Status: 404 Not Found$`)
	require.Equal(s, "ImportInProgress", dv.phase())
	c := dv.find("type", "Running", "status", "conditions")
	require.Equal(s, "False Error", c.text("status")+" "+c.text("reason"))
	s.eventually("restarts are counted", "true", func() string {
		n, _ := strconv.Atoi(s.dv(name).text("status", "restartCount"))
		return fmt.Sprint(n >= 2)
	})
}

func connectionRefused(s *testNS, name string) {
	s.createDV(name, dataVolume{url: "http://127.0.0.1:1/live.iso"}) // another test could get the port of a closed listener
	require.Equal(s, "ImportInProgress", s.waitImportMessage(name, `connection refused`).phase())
}

func importRetried(s *testNS, name string) {
	var ready atomic.Bool
	server := harness.Serve(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !ready.Load() {
			http.NotFound(w, r)
		}
	}))
	s.createDV(name, dataVolume{url: server.URL})
	s.waitImportMessage(name, `got 404`)
	ready.Store(true)
	s.waitDVPhase(name, "Succeeded")
	n, err := strconv.Atoi(s.dv(name).text("status", "restartCount"))
	require.NoError(s, err)
	require.Positive(s, n)
}

func (i imageServer) wrongChecksum(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso", http: object{"checksum": "md5:00000000000000000000000000000000"}})
	s.waitDVPhase(name, "Failed")
}

func (i imageServer) rightChecksum(s *testNS, name string) {
	sum := sha256.Sum256(i.live)
	s.createDV(name, dataVolume{url: i.url + "/live.iso", http: object{"checksum": "sha256:" + hex.EncodeToString(sum[:])}})
	s.waitDVPhase(name, "Succeeded")
}

func (i imageServer) firstConsumer(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso", class: s.wffcClass})
	s.waitDVPhase(name, "WaitForFirstConsumer")
	s.eventually("PVC", "Pending", func() string { return s.cached(pvcs, name).phase() })
	s.consistently("no consumer yet", "WaitForFirstConsumer", func() string { return s.dv(name).phase() })
	s.createVM(name, vmSpec{disk: name})
	s.waitRunning(name)
	s.waitDVPhase(name, "Succeeded")
}

func (i imageServer) immediateBinding(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso", class: s.wffcClass, annotations: object{bindImmediate: "true"}})
	s.waitDVPhase(name, "Succeeded")
}

func (i imageServer) selectedNode(s *testNS, name string) {
	const annotation = "volume.kubernetes.io/selected-node"
	s.createVM(name, vmSpec{})
	s.waitRunning(name)
	node := s.vmi(name).text("status", "nodeName")
	s.createDV(name, dataVolume{url: i.url + "/live.iso", class: s.wffcClass, annotations: object{annotation: node}})
	s.waitDVPhase(name, "Succeeded")
	s.eventually("node of the PVC", node, func() string { return s.cached(pvcs, name).text("metadata", "annotations", annotation) })
}

func (i imageServer) deleteWhileImporting(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso", annotations: toObject(map[string]string{guest.KeyImportRate: "1000"})})
	s.waitDVPhase(name, "ImportInProgress")
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	s.waitDeleted(name, dataVolumes, pvcs)
}

func (i imageServer) deleteRemovesPVC(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso"})
	s.waitDVPhase(name, "Succeeded")
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	s.waitDeleted(name, dataVolumes, pvcs)
}

func (i imageServer) vmWaitsForImport(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso", annotations: toObject(map[string]string{guest.KeyImportHold: "true"})})
	s.waitDVPhase(name, "ImportScheduled")
	s.createVM(name, vmSpec{disk: name})
	s.waitStatus(name, "Provisioning")
	s.consistently("VMI waits", "Pending", func() string { return s.vmi(name).phase() })
	s.merge(dataVolumes, name, object{"metadata": object{"annotations": object{guest.KeyImportHold: nil}}})
	s.waitRunning(name)
}

func (i imageServer) vmWithFailedImport(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/none.iso"})
	s.waitImportMessage(name, `got 404`)
	s.createVM(name, vmSpec{disk: name})
	s.waitStatus(name, "DataVolumeError")
	s.eventually("VMI", "Pending", func() string { return s.vmi(name).phase() })
}

func (i imageServer) dataVolumeTemplate(s *testNS, name string) {
	created := s.createVM(name, vmSpec{disk: name, edit: func(spec object) {
		template := dataVolume{url: i.url + "/live.iso"}.object(name)
		spec["dataVolumeTemplates"] = []any{object{"metadata": object{"name": name}, "spec": template["spec"]}}
	}})
	s.waitRunning(name)
	owner := s.dv(name).find("kind", "VirtualMachine", "metadata", "ownerReferences")
	require.Equal(s, created.uid(), owner.text("uid"))
	require.Equal(s, "true", owner.text("controller"))
	s.eventually("the claim's origin", created.uid()+" true", func() string {
		claim := s.get(pvcs, name)
		isProvisioned := claim.text("metadata", "annotations", "volume.kubernetes.io/storage-provisioner") != ""
		return fmt.Sprint(claim.text("metadata", "labels", "kubevirt.io/created-by"), " ", isProvisioned)
	})
	require.Equal(s, 200, s.remove(vms, name, nil).code)
	s.waitDeleted(name, vms, vmis, dataVolumes, pvcs)
}

// Two VMs use the same ReadWriteMany ISO: one from its start, the other by hotplug.
func (i imageServer) sharedVolume(s *testNS, name string) {
	dv := dataVolume{url: i.url + "/live.iso"}.object(name)
	dv["spec"].(object)["storage"].(object)["accessModes"] = []any{"ReadWriteMany"}
	s.create(s.path(dataVolumes, ""), dv)
	s.waitDVPhase(name, "Succeeded")
	require.Equal(s, "ReadWriteMany", s.get(pvcs, name).at("spec", "accessModes").([]any)[0])
	one, two := name+"-1", name+"-2"
	s.createVM(one, vmSpec{cd: name, cdFirst: true})
	s.createVM(two, vmSpec{cd: emptyTray})
	s.waitRunning(one)
	s.waitRunning(two)
	s.merge(vms, two, mediaPatch(name))
	for _, vm := range []string{one, two} {
		s.eventually(vm+" has the disc", "Ready", func() string { return s.mediaPhase(vm) })
	}
	require.Equal(s, "202", s.callVerb(one, "stop grace 0"))
	s.waitNoVMI(one)
	s.consistently("the other keeps it", "Running Ready", func() string { return s.vmi(two).phase() + " " + s.mediaPhase(two) })
}

func pvcNameTaken(s *testNS, name string) {
	s.create(s.path(pvcs, ""), object{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": object{"name": name}, "spec": object{
		"accessModes": []any{"ReadWriteOnce"}, "resources": object{"requests": object{"storage": "16Mi"}},
	}})
	s.createDV(name, dataVolume{})
	s.consistently("the PVC is not adopted", "", func() string { return strings.ReplaceAll(s.dv(name).phase(), "Pending", "") })
}

func TestDataVolumeOverTLSWithCredentials(t *testing.T) {
	s := gatesOn(t)
	server := harness.NewServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "u" || password != "p" || r.Header.Get("X-A") != "1" || r.Header.Get("X-B") != "2" {
			w.WriteHeader(http.StatusForbidden)
		}
	}))
	server.StartTLS()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	s.create(s.path(configMaps, ""), object{"metadata": object{"name": "ca"}, "data": object{"ca.pem": string(ca)}})
	s.create(s.path(secrets, ""), object{"metadata": object{"name": "auth"}, "stringData": object{"accessKeyId": "u", "secretKey": "p"}})
	s.create(s.path(secrets, ""), object{"metadata": object{"name": "headers"}, "stringData": object{"b": "X-B: 2"}})
	for name, row := range map[string]struct {
		http    object
		wantErr string
	}{
		"trusted CA":     {object{"certConfigMap": "ca", "secretRef": "auth"}, ""},
		"not verified":   {object{"insecureSkipVerify": true, "secretRef": "auth"}, ""},
		"untrusted CA":   {object{"secretRef": "auth"}, "certificate signed by unknown authority"},
		"no credentials": {object{"certConfigMap": "ca"}, "got 403"},
	} {
		s.row(name, func(s *testNS) {
			row.http["extraHeaders"], row.http["secretExtraHeaders"] = []any{"X-A: 1"}, []any{"headers"}
			volume := rowName(strings.ToLower(name))
			s.createDV(volume, dataVolume{url: server.URL, http: row.http})
			if row.wantErr == "" {
				s.waitDVPhase(volume, "Succeeded")
				return
			}
			s.waitImportMessage(volume, row.wantErr)
		})
	}
}

// imageServer serves ISO images.
type imageServer struct {
	url  string
	live harness.Image
}

// newImage returns a 3 MiB image with a GUEST-CONTENT header.
func newImage(content string) harness.Image {
	image := harness.GuestImage(content)
	return image.Padded(3*mebibyte - len(image))
}

func startImageServer(t *testing.T) imageServer {
	t.Helper()
	i := imageServer{live: newImage("live")}
	media := http.NewServeMux()
	media.Handle("/live.iso", i.live)
	media.Handle("/installer.iso", newImage("installer after=500ms then=reboot"))
	media.Handle("/installer-stay.iso", newImage("installer after=100ms then=stay"))
	media.Handle("/installer-off.iso", newImage("installer after=100ms then=poweroff"))
	i.url = harness.Serve(t, media).URL
	return i
}
