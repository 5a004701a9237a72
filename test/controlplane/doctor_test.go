package controlplane

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// doctor returns the problems other than the broad permissions of manifests/base.
func (e *env) doctor() preflight.Report {
	e.Helper()
	return slices.DeleteFunc(e.allOfDoctor(), func(r preflight.Result) bool {
		return r.Status == preflight.Warning && strings.Contains(r.Fix, "add the component manifests/components/")
	})
}

// allOfDoctor runs the command with only the permissions of its shipped roles. It returns the results that did not pass.
func (e *env) allOfDoctor() preflight.Report {
	e.Helper()
	p := harness.Product(e).Start(e, nil, "doctor", "--kubeconfig", e.kubeconfig, "--as", "doctor", "--strict", "-o", "json")
	status := p.Exit(e.TB)
	var output struct{ Results preflight.Report }
	require.NoError(e, json.Unmarshal([]byte(p.Out.String()), &output), p.Log.String())
	problems := output.Results.With(preflight.Failed, preflight.Warning, preflight.NotChecked)
	problems = slices.DeleteFunc(problems, func(r preflight.Result) bool { return r.Check == "fencing" }) // only advice
	require.Equal(e, min(len(problems), 1)*3, status)
	// The lab's pods run no program, so they have no version but their image's tag.
	return slices.DeleteFunc(problems, func(r preflight.Result) bool { return r.Check == "version" })
}

// shell runs a script in the root of the checkout, with the lab's kubectl.
func (e *env) shell(script string) {
	e.Helper()
	e.lab.Shell(e).In("../..").Run(e, "sh", "-ec", script)
}

// installForDoctor completes the lab's installation with a configuration, and with a certificate from a real server.
func (e *env) installForDoctor() {
	config := harness.File(e, `{server: {tls: {hosts: [redfish.example.com]}}, chassis: [{name: site, namespace: `+e.namespace+`}],
  authentication: {users: [{username: admin, password: "correct horse", role: Administrator, chassis: ["*"]}]}}`)
	e.Cleanup(func() {
		e.shell(`kubectl delete --ignore-not-found -n kubevirt-redfish secret/kubevirt-redfish-secret secret/kubevirt-redfish-tls ingress/doctor rolebinding/doctor
kubectl delete --ignore-not-found clusterrolebinding/doctor
kubectl replace --force -f manifests/base/controller/webhook.yaml
kubectl apply -f manifests/base/server/bind-cluster.yaml -f manifests/base/server/machines.yaml
kubectl patch deployment kubevirt-redfish-controller -n kubevirt-redfish -p '{"spec": {"template": {"spec": {"containers": [{"name": "controller", "args": ["controller"]}]}}}}'
kubectl rollout status deployment kubevirt-redfish-controller -n kubevirt-redfish --timeout=3m`)
	})
	e.shell(`kubectl apply -f manifests/rbac/doctor.yaml
kubectl delete --ignore-not-found -n kubevirt-redfish secret/kubevirt-redfish-tls
kubectl create clusterrolebinding doctor --clusterrole kubevirt-redfish-doctor --user doctor
kubectl create rolebinding doctor -n kubevirt-redfish --role kubevirt-redfish-doctor --user doctor
kubectl create secret generic kubevirt-redfish-secret -n kubevirt-redfish --from-file=config.yaml=` + config)
	e.create("{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: a}, spec: {runStrategy: Halted, template: {spec: {domain: {devices: {}, memory: {guest: 1Gi}}}}}}")
	harness.Product(e).Serve(e, nil, "--config", config, "--namespace", markers.Product, "--kubeconfig", e.kubeconfig)
}

func TestDoctorFindsFaultsAndItsCommandsFixThem(t *testing.T) {
	e := newEnv(t)
	e.installForDoctor()
	passes := func() {
		e.eventually("doctor finds nothing", func() bool {
			problems := e.doctor()
			for _, problem := range problems {
				t.Log(problem)
			}
			return len(problems) == 0
		})
	}
	passes()
	require.Regexp(t, "kubectl delete --ignore-not-found clusterrolebinding kubevirt-redfish-binding", e.allOfDoctor()[0].Fix)
	require.Regexp(t, "(?s)NotChecked +server: Permission denied.*NotChecked +guard", e.run(1, "doctor", "--as", "nobody"))

	const remove = ` --type=json -p '[{"op": "remove", "path": "%s"}]'`
	for _, fault := range []struct{ check, plant string }{
		{"server-rbac", "kubectl patch clusterrole kubevirt-redfish-role" + fmt.Sprintf(remove, "/rules/0")},
		{"server-rbac", "kubectl delete clusterrolebinding kubevirt-redfish-binding"},
		{"server-scope", "kubectl create rolebinding stray -n default --clusterrole kubevirt-redfish-console --serviceaccount kubevirt-redfish:kubevirt-redfish"},
		{"crds", "kubectl patch crd hostmaintenances.kubevirt-redfish.io" + fmt.Sprintf(remove, "/spec/versions/0/additionalPrinterColumns")},
		{"guard", "kubectl patch validatingwebhookconfiguration kubevirt-redfish-guard" + fmt.Sprintf(remove, "/webhooks/0/rules/0")},
		{"bmc-url", "kubectl create ingress doctor -n kubevirt-redfish --rule='redfish.example.com/*=kubevirt-redfish:redfish,tls=kubevirt-redfish-tls'"},
		{"certificate", "kubectl create secret tls kubevirt-redfish-tls -n kubevirt-redfish --dry-run=client -o yaml " + e.generatedKeyPair() + " | kubectl replace -f -"},
	} {
		e.shell(fault.plant)
		var problems preflight.Report
		e.eventually("doctor finds: "+fault.plant, func() bool { problems = e.doctor(); return len(problems) > 0 })
		require.Len(t, problems, 1)
		require.EqualValues(t, fault.check, problems[0].Check)
		e.shell(problems[0].Fix[strings.Index(problems[0].Fix, "kubectl "):])
		passes()
	}

	e.controller.Kill()
	require.Regexp(t, "Failed +guard: A dry-run eviction did not reach", e.run(3, "doctor"))
}

// generatedKeyPair returns kubectl's flags for a key pair as the server generates it without server.tls.hosts.
func (e *env) generatedKeyPair() string {
	path := filepath.Join(e.TempDir(), "tls.pem")
	_, err := tlscert.GeneratedCertificates(e.ctx(), tlscert.NewFilePairStore(path), tlscert.Names{DNS: []string{"localhost"}}, tlscert.CertificateOptions{})
	require.NoError(e, err)
	return "--cert=" + path + " --key=" + path
}
