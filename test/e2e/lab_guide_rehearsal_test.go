package e2e

import (
	"encoding/pem"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	rehearsedManifest = "{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, metadata: {name: prod}, spec: {cpu: 1, memory: 1Gi, %s}}"
	// shortSteps ends a step that a fault holds up.
	shortSteps = "--rehearsal-timeout=45s"
	// isoKey is in the path and in the query of the ISO's URL.
	isoKey         = "s3cr3t"
	allStepsPassed = `(?:Passed +rehearsal-.* That took \S+s\.\n){8}`
)

// stage is an installation as the guide makes it, with an ISO on a self-signed server, as Ironic has.
type stage struct{ iso, caFile string }

func newStage(t *testing.T, moreSections ...string) stage {
	t.Helper()
	r := newReader(t)
	prepare, _, _ := splitAtSection(t, "openshift.md", "Create the members")
	r.saveValues(t, prepare)
	r.setValues(t, r.values(t).On(t, moreSections...))
	r.follow(t, prepare)
	images := serveSelfSigned(t, installerImage)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: images.Certificate().Raw})
	return stage{iso: images.URL + "/" + isoKey + "/boot.iso?key=" + isoKey, caFile: harness.File(t, string(ca))}
}

func (s stage) start(t *testing.T, spec string, flags ...string) *harness.Process {
	t.Helper()
	return harness.Product(t).Start(t, nil, append([]string{
		"preflight", "--kubeconfig", lab.cluster.Kubeconfig, "-n", guideNamespace, "-f", harness.File(t, fmt.Sprintf(rehearsedManifest, spec)),
		"--rehearse", "--iso", s.iso, "--ca-file", s.caFile,
	}, flags...)...)
}

// rehearse returns the report of a run that has left nothing and printed no key.
func (s stage) rehearse(t *testing.T, exitCode int, spec string, flags ...string) string {
	t.Helper()
	before := namespaceContent(t)
	command := s.start(t, spec, flags...)
	require.Equal(t, exitCode, command.ExitWithin(t, 3*harness.Timeout), command.Text())
	t.Log(command.Text())
	require.Equal(t, before, namespaceContent(t))
	require.NotContains(t, command.Text(), isoKey)
	require.Contains(t, command.Out.String(), "Passed      rehearsal-cleanup: ")
	return command.Out.String()
}

// startImport returns while the rehearsal waits for a download that never ends.
func (s stage) startImport(t *testing.T) *harness.Process {
	t.Helper()
	s.iso = serveImages(t).URL + "/slow/boot.iso"
	command := s.start(t, "")
	harness.Eventually(t, func() bool {
		return strings.Contains(kubectl(t, "get", "datavolumes", "-n", guideNamespace, "-o", "jsonpath={.items[*].status.phase}"), "ImportInProgress")
	}, "the import begins")
	return command
}

func namespaceContent(t *testing.T) string {
	t.Helper()
	return kubectl(t, "get", "vcp,vm,vmi,datavolumes,pvc,pods,secrets,pdb", "-n", guideNamespace, "-o", "name")
}

// plant applies an object until the test ends.
func plant(t *testing.T, manifest string) {
	t.Helper()
	file := harness.File(t, manifest)
	before := namespaceContent(t)
	kubectl(t, "apply", "-n", guideNamespace, "-f", file)
	t.Cleanup(func() {
		kubectl(t, "delete", "-n", guideNamespace, "-f", file)
		// The next rehearsal compares the namespace's content, so the garbage collector must have finished.
		harness.Eventually(t, func() bool { return namespaceContent(t) == before }, "its dependents are gone")
	})
}

// configureKubeVirt sets a key of its configuration until the test ends.
func configureKubeVirt(t *testing.T, key, value string) {
	t.Helper()
	set := func(value string) {
		kubectl(t, "patch", "kubevirt/kubevirt", "-n", "kubevirt", "--type=merge", "-p", "spec: {configuration: {"+key+": "+value+"}}")
	}
	before := kubectl(t, "get", "kubevirt/kubevirt", "-n", "kubevirt", "-o", "jsonpath={.spec.configuration."+key+"}")
	set(value)
	t.Cleanup(func() { set(before) })
}

func TestLabGuidesRehearsal(t *testing.T) {
	prepareForGuides(t)
	s := newStage(t)

	t.Run("passes beside members without touching them", func(t *testing.T) {
		plant(t, fmt.Sprintf(rehearsedManifest, "deletionPolicy: Delete"))
		kubectl(t, "wait", "vcp/prod", "-n", guideNamespace, "--for=condition=Provisioned", "--timeout", harness.Timeout.String())
		generations := func() string {
			return kubectl(t, "get", "vcp,vm", "-n", guideNamespace, "-o", `jsonpath={range .items[*]}{.metadata.uid} {.metadata.generation} {end}`)
		}
		before := generations()
		report := s.rehearse(t, 0, "dataDisks: [{name: etcd, size: 8Gi, storageClassName: lab-local}]")
		require.Regexp(t, allStepsPassed, report)
		require.Equal(t, before, generations())
	})
	t.Run("a wrong external address", func(t *testing.T) {
		report := s.rehearse(t, 3, "bmc: {url: 'https://"+guideHost+":1'}")
		require.Regexp(t, `(NotChecked +rehearsal-.*\n){5}`, report)
		require.Regexp(t, `Failed +rehearsal-login: The BMC is unreachable: .*\n +fix: set spec.bmc.url .*\n\n(These checks were not made: .*\n)?Preflight failed`, report)
	})
	t.Run("no external address", func(t *testing.T) {
		report := s.rehearse(t, 3, "bmc: {url: 'https://kubevirt-redfish.kubevirt-redfish.svc:8443'}")
		require.Regexp(t, `Failed +rehearsal-login: .* only reachable inside .*\n +fix: .*expose.type`, report)
	})
	t.Run("a download that fails", func(t *testing.T) {
		other := stage{iso: serveImages(t).URL + "/vanishing.iso", caFile: s.caFile}
		require.Regexp(t, `Failed +rehearsal-power-on: .*404`, other.rehearse(t, 3, "", shortSteps))
	})
	t.Run("a quota", func(t *testing.T) {
		plant(t, "{apiVersion: v1, kind: ResourceQuota, metadata: {name: disks}, spec: {hard: {persistentvolumeclaims: '1'}}}")
		require.Regexp(t, `(?s)Failed +rehearsal-.*exceeded quota: disks.*fix: raise that ResourceQuota\n`, s.rehearse(t, 3, "", shortSteps))
	})
	t.Run("no class for EFI state", func(t *testing.T) {
		configureKubeVirt(t, "vmStateStorageClass", "missing")
		require.Regexp(t, `Warning +rehearsal-reboot: The EFI boot entries .*\n +fix: .*vmStateStorageClass`, s.rehearse(t, 0, ""))
	})
	t.Run("no volume for EFI state", func(t *testing.T) {
		plant(t, "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: empty}, provisioner: kubernetes.io/no-provisioner}")
		configureKubeVirt(t, "vmStateStorageClass", "empty")
		require.Regexp(t, `(?s)Failed +rehearsal-power-on: .*EFI state has no volume of the class "empty".*fix: .*vmStateStorageClass`, s.rehearse(t, 3, "", shortSteps))
	})
	t.Run("an ISO that does not boot", func(t *testing.T) {
		other := stage{iso: harness.ServeUnsharedImage(t, "data"), caFile: s.caFile}
		require.Regexp(t, `Failed +rehearsal-firmware: The firmware did not boot the image`, other.rehearse(t, 3, ""))
	})
	t.Run("nothing remains after Ctrl-C", func(t *testing.T) {
		before, command := namespaceContent(t), s.startImport(t)
		require.NoError(t, command.Signal(os.Interrupt))
		require.NotZero(t, command.Exit(t))
		require.Equal(t, before, namespaceContent(t), command.Text())
		require.Regexp(t, `(?s)Passed +rehearsal-login: .*Passed +rehearsal-cleanup: .*NotChecked +rehearsal-power-off: `, command.Out.String())
	})
	t.Run("a second rehearsal ends the first", func(t *testing.T) {
		before, first := namespaceContent(t), s.startImport(t)
		second := s.start(t, "")
		require.Contains(t, first.Finish(t, 3), "perhaps by another rehearsal")
		require.Zero(t, second.ExitWithin(t, 3*harness.Timeout), second.Text())
		require.Equal(t, before, namespaceContent(t))
	})
	t.Run("nothing remains after a kill and a second run", func(t *testing.T) {
		before := namespaceContent(t)
		s.startImport(t).Kill()
		require.NotEqual(t, before, namespaceContent(t))
		second := s.start(t, "")
		require.Zero(t, second.ExitWithin(t, 3*harness.Timeout), second.Text())
		require.Equal(t, before, namespaceContent(t), second.Text())
	})
	t.Run("a control plane of the same name is left alone", func(t *testing.T) {
		plant(t, strings.Replace(fmt.Sprintf(rehearsedManifest, "deletionPolicy: Delete"), "prod", "preflight-rehearsal", 1))
		kubectl(t, "wait", "vcp/preflight-rehearsal", "-n", guideNamespace, "--for=condition=Provisioned", "--timeout", harness.Timeout.String())
		require.Regexp(t, `Failed +rehearsal-create: .* is not a rehearsal`, s.rehearse(t, 3, ""))
	})
}

func TestLabGuidesRehearsalNamesAMissingImporter(t *testing.T) {
	prepareForGuides(t)
	report := newStage(t, "no-importer").rehearse(t, 3, "")
	require.Regexp(t, `Failed +rehearsal-insert: .*built-in importer`, report)
}

// OpenShift 4.18 turned the log off, and an upgrade keeps that.
func TestLabGuidesRehearsalNamesAMissingSerialLog(t *testing.T) {
	prepareForGuides(t)
	configureKubeVirt(t, "virtualMachineOptions", "{disableSerialConsoleLog: {}}")
	s := newStage(t)
	require.Regexp(t, `NotChecked +rehearsal-firmware: .*serial console log.*\n +fix: .*logSerialConsole(?s:.*)\nWarning +rehearsal-reboot: .*disableSerialConsoleLog`, s.rehearse(t, 0, ""))
	require.Regexp(t, allStepsPassed, s.rehearse(t, 0, "template: {spec: {domain: {devices: {logSerialConsole: true}}}}"), "the fix works")
}
