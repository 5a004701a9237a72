package contract

import (
	"crypto/sha256"
	"encoding/hex"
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
	source      object         // replaces url
}

const bindImmediate = "cdi.kubevirt.io/storage.bind.immediate.requested"

func (d dataVolume) object(name string) object {
	source := object{"blank": object{}}
	if d.url != "" {
		fields := object{"url": d.url}
		maps.Copy(fields, d.http)
		source = object{"http": fields}
	}
	if d.source != nil {
		source = d.source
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
		"the PVC records the image":                  recordedImage,
		"progress is a percentage":                   images.progress,
		"conditions of a finished import":            images.conditions,
		"explicit and default storage class":         images.storageClass,
		"size includes file system overhead":         images.sizeOverhead,
		"too small":                                  images.tooSmall,
		"404":                                        images.notFound,
		"a failed import is retried":                 importRetried,
		"wrong checksum ends in Failed":              images.wrongChecksum,
		"right checksum":                             images.rightChecksum,
		"waits for the first consumer":               images.firstConsumer,
		"immediate binding on request":               images.immediateBinding,
		"a selected node needs no consumer":          images.selectedNode,
		"deleted while importing":                    images.deleteWhileImporting,
		"deletion cancels the download":              deleteCancelsDownload,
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
	require.Equal(s, "PVC "+name+" Bound", s.dv(name).find("type", "Bound", "status", "conditions").text("message"))
}

func recordedImage(s *testNS, name string) {
	image := newImage("installer after=2s then=poweroff")
	s.importISO(name, harness.Serve(s, image).URL)
	pvc, sum := s.get(pvcs, name), sha256.Sum256(image)
	require.Equal(s, "installer after=2s then=poweroff", s.annotation(pvc, guest.KeyContent))
	require.Equal(s, hex.EncodeToString(sum[:]), s.annotation(pvc, guest.KeyContentSHA256))
	require.Equal(s, strconv.Itoa(len(image)), s.annotation(pvc, guest.KeyContentSize))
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
	s.eventually("progress", "ImportInProgress percent", func() string {
		return s.dv(name).phase() + " " + percent.ReplaceAllString(s.dv(name).text("status", "progress"), "percent")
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

func (i imageServer) storageClass(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso"})
	s.createDV(name+"-2", dataVolume{url: i.url + "/live.iso", class: s.immediateClass})
	s.waitDVPhase(name, "Succeeded")
	s.waitDVPhase(name+"-2", "Succeeded")
	require.Equal(s, s.immediateClass, s.get(pvcs, name).text("spec", "storageClassName"))
	require.Equal(s, s.immediateClass, s.get(pvcs, name+"-2").text("spec", "storageClassName"))
}

func (i imageServer) sizeOverhead(s *testNS, name string) {
	s.createDV(name, dataVolume{url: i.url + "/live.iso", size: "80Mi"})
	s.waitDVPhase(name, "Succeeded")
	s.eventually("requested and provided", "89240511 89240511", func() string {
		pvc := s.cached(pvcs, name)
		return pvc.text("spec", "resources", "requests", "storage") + " " + pvc.text("status", "capacity", "storage")
	})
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

func importRetried(s *testNS, name string) {
	var ready atomic.Bool
	var failures atomic.Int32
	server := harness.Serve(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !ready.Load() {
			failures.Add(1)
			http.NotFound(w, r)
		}
	}))
	s.createDV(name, dataVolume{url: server.URL})
	s.waitImportMessage(name, `got 404`)
	ready.Store(true)
	s.waitDVPhase(name, "Succeeded")
	require.Equal(s, fmt.Sprint(failures.Load()), s.dv(name).text("status", "restartCount"))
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

func deleteCancelsDownload(s *testNS, name string) {
	var started, cancelled atomic.Bool
	server := harness.Serve(s, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.(http.Flusher).Flush()
		started.Store(true)
		select {
		case <-r.Context().Done():
			cancelled.Store(true)
		case <-s.Context().Done():
		}
	}))
	s.createDV(name, dataVolume{url: server.URL})
	harness.Eventually(s, started.Load, "the download starts")
	require.Equal(s, 200, s.remove(dataVolumes, name, nil).code)
	harness.Eventually(s, cancelled.Load, "the download is cancelled")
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
