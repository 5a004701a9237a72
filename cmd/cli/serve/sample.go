package serve

import (
	"bytes"
	"context"
	_ "embed"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

//go:embed sample.yaml.tmpl
var sampleTemplate string

type sampleVM struct {
	Namespace, Name, MAC, Labels, Node string
	Running, Blank                     bool
}

// manifest fills in sampleTemplate. A variable without a value leaves its line blank.
func (vm sampleVM) manifest() string {
	values := map[string]string{
		"name":        vm.Name,
		"namespace":   vm.Namespace,
		"labels":      vm.Labels,
		"mac":         vm.MAC,
		"serial":      strings.ToUpper(vm.Namespace + "-" + vm.Name),
		"runStrategy": "Halted",
		"source":      `{http: {url: "http://images.example.com/base.qcow2"}}`,
	}
	if vm.Running {
		values["runStrategy"] = "Always"
		values["annotations"] = "annotations: {guest.kubevirt-redfish.io/shutdown-delay: 5s}" // long enough to observe the shutdown
	}
	if vm.Blank {
		values["source"] = "{blank: {}}"
	}
	if vm.Node != "" {
		values["nodeSelector"] = "nodeSelector: {kubernetes.io/hostname: " + vm.Node + "}"
	}
	return os.Expand(sampleTemplate, func(name string) string { return values[name] })
}

const (
	nodeLabels   = "app.kubernetes.io/part-of: cp1, cluster.example.com/role: control-plane"
	memberLabels = markers.Cluster + ": prod"
)

// Users' tests rely on the VMs of cp1. Those of demo are for the banner's commands.
var sampleVMs = []sampleVM{
	{Namespace: "cp1", Name: "node-0", MAC: "c1:00:00", Labels: nodeLabels, Running: true},
	{Namespace: "cp1", Name: "node-1", MAC: "c1:00:01", Labels: nodeLabels},
	{Namespace: "cp1", Name: "node-2", MAC: "c1:00:02", Labels: nodeLabels},
	{Namespace: "demo", Name: "prod-0", MAC: "de:00:00", Labels: memberLabels, Node: "host-0", Running: true},
	{Namespace: "demo", Name: "prod-1", MAC: "de:00:01", Labels: memberLabels, Node: "host-1", Running: true},
	{Namespace: "demo", Name: "prod-2", MAC: "de:00:02", Labels: memberLabels, Node: "host-2", Running: true},
	{Namespace: "demo", Name: "blank", MAC: "de:01:00", Blank: true},
}

func newSampleFleet() (sim.Fleet, error) {
	var fleet bytes.Buffer
	for _, vm := range sampleVMs {
		fleet.WriteString(vm.manifest())
	}
	return sim.ParseFleet(&fleet)
}

const (
	sampleISOPath = "/installer.iso"
	sampleISO     = "GUEST-CONTENT installer after=15s then=reboot\n"
)

// serveSampleISO serves an installer for simulated guests on loopback, until ctx is done.
func serveSampleISO(ctx context.Context) (url string, err error) {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return "", fmt.Errorf("failed to serve the sample ISO: %w", err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+sampleISOPath, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/octet-stream")
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader(sampleISO))
	})
	server := &http.Server{Handler: mux, ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }()
	context.AfterFunc(ctx, func() { _ = server.Close() })
	return "http://" + listener.Addr().String() + sampleISOPath, nil
}
