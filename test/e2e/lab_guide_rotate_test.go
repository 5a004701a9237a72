package e2e

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

const guideService = "https://" + guideHost + "/redfish/v1"

// Each section runs by itself, so that the pods' restart in one cannot make up for a step that fails in another.
func TestLabGuidesRotateEveryCredential(t *testing.T) {
	o := newOperatorDesk(t)
	o.run(t, "kubectl label vm vm-1 -n cp1 redfish-enabled=true; "+scriptOf(t, "guides/users.md", "hash-password"))
	o.applyValues(t, o.withOwnHash(t, examplevalues.Read(t).On(t, "address", "users", "tokens")))
	o.saveCertificate(t)
	o.createPlane(t, guideNamespace, "prod")
	instances := []string{"get", "vmi", "-n", guideNamespace, "-o", "jsonpath={.items[*].metadata.uid}"}
	running := kubectl(t, instances...)

	checks := map[string]func(*testing.T, func()){
		"The password of admin":      o.checkAdminRotation,
		"A user's password":          o.checkUserRotation,
		"A member's BMC login":       o.checkMemberRotation,
		"A VM's own password":        o.checkVMRotation,
		"Sessions and tokens":        o.checkSessionsAndTokens,
		"The server's certificate":   o.checkCertificateRotation,
		"The webhook's certificate":  o.checkWebhookRotation,
		"The target cluster's token": o.checkTargetRotation,
	}
	for section := range strings.SplitSeq(readGuide(t, "../guides/rotate-credentials.md"), "\n## ") {
		if len(codeBlocks(section, "sh")) == 0 {
			continue
		}
		heading, _, _ := strings.Cut(section, "\n")
		require.Contains(t, checks, heading)
		steps := tutorial.Parse(t, heading, section)
		checks[heading](t, func() {
			steps[0].Ignore = generatedSecret
			o.shell.Run(t, steps[0])
			steps = steps[1:]
		})
		require.Empty(t, steps, heading)
		delete(checks, heading)
	}
	require.Empty(t, checks)
	require.Equal(t, running, kubectl(t, instances...), "no VM has restarted")
}

func (o *operatorDesk) checkAdminRotation(t *testing.T, nextStep func()) {
	old := secretLogin(t, markers.Product, "kubevirt-redfish-admin")
	session := o.openSession(t, "admin", readSecret(t, markers.Product, "kubevirt-redfish-admin")["password"])
	nextStep()
	o.retry(t, "kubectl get secret kubevirt-redfish-admin -n kubevirt-redfish -o jsonpath='{.data.password}' | grep .")
	o.server.writeVolumes(t)
	o.requireReplaced(t, old, secretLogin(t, markers.Product, "kubevirt-redfish-admin"))
	o.awaitStatus(t, session, "401")
}

// checkUserRotation keeps the server running, as Helm does when only a user has changed.
func (o *operatorDesk) checkUserRotation(t *testing.T, nextStep func()) {
	old := "-u installer:" + strings.TrimSpace(o.read(t, "password"))
	o.awaitStatus(t, old, "200")
	o.run(t, "mv password password.old")
	nextStep()
	o.setValues(t, o.withOwnHash(t, o.values(t)))
	restoreGuardService(t, markers.Product)
	nextStep()
	lab.cluster.RouteWebhooks(t, o.controller.behind(t, guardName))
	o.server.writeVolumes(t)
	o.requireReplaced(t, old, "-u installer:"+strings.TrimSpace(o.read(t, "password")))

	const accounts = guideService + "/AccountService/Accounts"
	asAdmin := "curl -fsS --cacert bmc.crt " + secretLogin(t, markers.Product, "kubevirt-redfish-admin")
	o.run(t, asAdmin+` --json '{"UserName": "ci", "Password": "first-password", "RoleId": "Operator"}' `+accounts)
	o.awaitStatus(t, "-u ci:first-password", "200")
	o.run(t, asAdmin+` -X PATCH --json '{"Password": "second-password"}' `+accounts+"/ci")
	o.requireReplaced(t, "-u ci:first-password", "-u ci:second-password")
}

func (o *operatorDesk) checkMemberRotation(t *testing.T, nextStep func()) {
	old, other := secretLogin(t, guideNamespace, "prod-0-bmc"), secretLogin(t, guideNamespace, "prod-1-bmc")
	o.awaitStatus(t, old, "200")
	nextStep()
	o.requireReplaced(t, old, secretLogin(t, guideNamespace, "prod-0-bmc"))
	o.awaitStatus(t, other, "200")
}

func (o *operatorDesk) checkVMRotation(t *testing.T, nextStep func()) {
	o.run(t, scriptOf(t, "guides/users.md", "create secret generic"))
	old := secretLogin(t, guideNamespace, "vm-1-bmc")
	o.awaitStatus(t, old, "200")
	nextStep()
	current := secretLogin(t, guideNamespace, "vm-1-bmc")
	o.requireReplaced(t, old, current)
	kubectl(t, "delete", "secret", "vm-1-bmc", "-n", guideNamespace)
	o.awaitStatus(t, current, "401")
}

func (o *operatorDesk) checkSessionsAndTokens(t *testing.T, nextStep func()) {
	password := strings.TrimSpace(o.read(t, "password"))
	old := o.openSession(t, "installer", password)
	nextStep()
	o.awaitStatus(t, old, "401")
	o.openSession(t, "installer", password)

	kubectl(t, "create", "serviceaccount", "ci", "-n", guideNamespace)
	kubectl(t, "create", "rolebinding", "ci", "-n", guideNamespace, "--clusterrole=kubevirt.io:edit", "--serviceaccount=cp1:ci")
	token := "--oauth2-bearer " + kubectl(t, "create", "token", "ci", "-n", guideNamespace, "--audience", "kubevirt-redfish")
	o.awaitStatus(t, token, "200")
	kubectl(t, "delete", "serviceaccount", "ci", "-n", guideNamespace)
	o.awaitStatus(t, token, "401")
}

func (o *operatorDesk) checkCertificateRotation(t *testing.T, nextStep func()) {
	requireServed := func(old, current string) {
		o.retry(t, "curl -fs --cacert "+current+" "+guideService)
		o.run(t, "! curl -fs --cacert "+old+" "+guideService)
	}
	o.run(t, "cp bmc.crt old.crt")
	nextStep()
	requireServed("old.crt", "bmc.crt")

	issue := func() {
		certificate, key := pki.SelfSigned(t, &x509.Certificate{
			Subject: pkix.Name{CommonName: guideHost}, DNSNames: []string{guideHost}, NotBefore: time.Now(), NotAfter: time.Now().AddDate(1, 0, 0),
		})
		o.write(t, "tls.crt", string(certificate))
		o.write(t, "tls.key", string(key))
	}
	issue()
	o.run(t, "kubectl create secret tls bmc-tls -n kubevirt-redfish --cert=tls.crt --key=tls.key; cp tls.crt old.crt")
	generated := o.values(t)
	o.applyValues(t, generated.On(t, "own-certificate"))
	requireServed("bmc.crt", "old.crt")
	issue()
	nextStep()
	o.server.writeVolumes(t)
	requireServed("old.crt", "tls.crt")
	o.applyValues(t, generated)
}

// checkWebhookRotation needs a refusal, because the API server ignores a guard that it cannot verify.
func (o *operatorDesk) checkWebhookRotation(t *testing.T, nextStep func()) {
	const isRefused = `(! kubectl delete crd virtualizedcontrolplanes.kubevirt-redfish.io --dry-run=server) 2>&1 | grep 'denied the request'`
	o.retry(t, isRefused)
	old := readSecret(t, markers.Product, guardName)["tls.crt"]
	nextStep()
	current := readSecret(t, markers.Product, guardName)["tls.crt"]
	require.NotEqual(t, old, current)
	o.write(t, "guard.crt", current)
	o.retry(t, "kubectl get validatingwebhookconfiguration "+guardName+" -o jsonpath='{..caBundle}' | base64 -d | cmp -s guard.crt")
	o.retry(t, isRefused)
}

func (o *operatorDesk) checkTargetRotation(t *testing.T, nextStep func()) {
	saveReader := func(name string) { o.write(t, name, readSecret(t, guideNamespace, "prod-target")["kubeconfig"]) }
	o.startTarget(t, "prod/auth/kubeconfig")
	connect := scriptOf(t, "guides/create-control-plane.md", "connect prod")
	o.run(t, connect)
	saveReader("old.kubeconfig")
	o.run(t, "kubectl get nodes --kubeconfig old.kubeconfig")
	nextStep()
	saveReader("new.kubeconfig")
	o.retry(t, "! kubectl get nodes --kubeconfig old.kubeconfig")
	o.run(t, `kubectl get nodes --kubeconfig new.kubeconfig
		kubectl wait vcp/prod -n cp1 --for=condition=Drainable --timeout=5m`)

	// The step is too quick to show that drains wait between its commands.
	o.run(t, `kubectl delete secret quorum-reader -n kube-system
		kubectl wait vcp/prod -n cp1 --for=condition=Drainable=false --timeout=5m`)
	o.run(t, connect+"kubectl wait vcp/prod -n cp1 --for=condition=Drainable --timeout=5m")
}

// withOwnHash returns the values with the hash of the file password.
func (o *operatorDesk) withOwnHash(t *testing.T, values examplevalues.File) examplevalues.File {
	t.Helper()
	hash := o.run(t, "kubevirt-redfish hash-password < password >&2")
	return values.Replace(t, generatedSecret.FindString(string(values)), strings.TrimSpace(hash))
}

func (o *operatorDesk) saveCertificate(t *testing.T) {
	t.Helper()
	o.write(t, "bmc.crt", readSecret(t, markers.Product, "kubevirt-redfish-tls")["tls.crt"])
}

// secretLogin returns curl's flag for the login in a Secret.
func secretLogin(t *testing.T, namespace, name string) string {
	t.Helper()
	secret := readSecret(t, namespace, name)
	return "-u " + secret["username"] + ":" + secret["password"]
}

// openSession returns curl's flag for a session that works.
func (o *operatorDesk) openSession(t *testing.T, user, password string) string {
	t.Helper()
	token := o.run(t, `curl -fsS --cacert bmc.crt -o /dev/null -w '%header{x-auth-token}' --json '{"UserName": "`+user+`", "Password": "`+password+`"}' `+
		guideService+"/SessionService/Sessions >&2")
	session := "-H X-Auth-Token:" + token
	o.awaitStatus(t, session, "200")
	return session
}

// awaitStatus waits until the server answers a login, which is a flag of curl, with an HTTP status.
func (o *operatorDesk) awaitStatus(t *testing.T, login, status string) {
	t.Helper()
	start := time.Now()
	o.retry(t, `test "$(curl -s --cacert bmc.crt -o /dev/null -w '%{http_code}' `+login+" "+guideService+`/Systems)" = `+status)
	t.Logf("status %s after %s", status, time.Since(start).Round(time.Second))
}

func (o *operatorDesk) requireReplaced(t *testing.T, old, current string) {
	t.Helper()
	o.awaitStatus(t, old, "401")
	o.awaitStatus(t, current, "200")
}
