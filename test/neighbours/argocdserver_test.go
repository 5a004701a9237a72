package neighbours

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"path/filepath"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const argoSettings = `
apiVersion: v1
kind: ConfigMap
metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}
---
apiVersion: v1
kind: Secret
metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
stringData: {server.secretkey: unused}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default}
spec:
  sourceRepos: ["*"]
  destinations: [{server: "*", namespace: "*"}]
  clusterResourceWhitelist: [{group: "*", kind: "*"}]
`

// argoCD is Argo CD with one Application. Its Git repository is the directory site.
type argoCD struct {
	*cluster
	application object
	repoURL     string
}

func (c *cluster) startArgoCD(application string) *argoCD {
	c.Helper()
	crds := c.moduleDir("github.com/argoproj/argo-cd/v3") + "/manifests/crds/"
	c.applyCRDs(crds+"application-crd.yaml", crds+"appproject-crd.yaml")
	c.createNamespace("argocd")
	c.apply("argocd", argoSettings)
	c.shell.Run(c, "git", "init", "--initial-branch=main", "site")

	const redis, repoServer = "127.0.0.1:6379", "127.0.0.1:8081" // their default ports
	env := []string{"ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false", "ARGOCD_ASK_PASS_SOCK=askpass.sock", "REDIS_SERVER=" + redis}
	c.start(nil, "redis-server", "--save", "")
	c.waitListening(redis)
	c.start(env, "argocd", "argocd-repo-server", "--loglevel=warn")
	c.waitListening(repoServer)
	c.start(env, "argocd", "argocd-application-controller", "-n", "argocd", "--repo-server", repoServer, "--persist-resource-health")
	return &argoCD{c, namespaced("argoproj.io/v1alpha1", "applications", "argocd", application), "file://" + filepath.Join(c.shell.Dir, "site")}
}

// commit tells Argo CD of the new revision, as a Git webhook would.
func (a *argoCD) commit() {
	a.Helper()
	a.shell.Run(a, "git", "-C", "site", "add", ".")
	a.shell.Run(a, "git", "-C", "site", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "Change")
	a.refresh()
}

// refresh returns once Argo CD has compared Git with the cluster again.
func (a *argoCD) refresh() {
	a.Helper()
	if a.field(a.application, "{.kind}") == absent {
		return
	}
	a.kubectl("annotate", "applications", "--all", "-n", "argocd", "argocd.argoproj.io/refresh=normal")
	a.waitFor(a.application, `{.metadata.annotations.argocd\.argoproj\.io/refresh}`, "")
}

// waitSynced waits until a sync of the last commit has succeeded and left no difference.
func (a *argoCD) waitSynced() {
	a.Helper()
	head := a.shell.Run(a, "git", "-C", "site", "rev-parse", "HEAD")
	a.waitFor(a.application, "{.status.operationState.syncResult.revision} {.status.operationState.phase}", head+" Succeeded")
	a.refresh()
	a.waitFor(a.application, "{.status.sync.revision} {.status.sync.status}", head+" Synced")
}

const gateWebhook = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: sync-gate}
webhooks:
  - name: sync-gate.example.com
    clientConfig: {url: %q, caBundle: %s}
    rules: [{apiGroups: [""], apiVersions: [v1], resources: [configmaps], operations: [CREATE, UPDATE]}]
    matchConditions: [{name: gate, expression: "request.name == 'sync-gate' && !request.dryRun"}]
    admissionReviewVersions: [v1]
    sideEffects: None
    timeoutSeconds: 30
`

// syncGate holds a sync at the worst moment: after Argo CD has read the VMs, and before it would apply them. It is an
// admission webhook for a ConfigMap, a kind that Argo CD applies first.
type syncGate struct {
	*argoCD
	reached, opened chan struct{}
	syncs           int
}

func (a *argoCD) newSyncGate() *syncGate {
	a.Helper()
	g := &syncGate{argoCD: a, reached: make(chan struct{}), opened: make(chan struct{})}
	server := harness.NewServer(a, g)
	server.StartTLS()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	a.apply("default", fmt.Sprintf(gateWebhook, server.URL, base64.StdEncoding.EncodeToString(ca)))
	a.Cleanup(func() { a.kubectl("delete", "validatingwebhookconfiguration", "sync-gate") })
	return g
}

func (g *syncGate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var review admissionv1.AdmissionReview
	if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	for _, step := range []chan struct{}{g.reached, g.opened} {
		select {
		case step <- struct{}{}:
		case <-r.Context().Done():
			return
		}
	}
	review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
	_ = json.NewEncoder(w).Encode(review)
}

// duringSync commits a change of the ConfigMap, calls act in the middle of its sync, and waits for the sync's end.
func (g *syncGate) duringSync(act func()) {
	g.Helper()
	g.syncs++
	g.write("site/machines/gate.yaml", fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: sync-gate}\ndata: {sync: '%d'}", g.syncs))
	g.commit()
	g.await(g.reached, "no sync has reached the gate")
	act()
	g.await(g.opened, "the webhook timed out before the changes were made")
	g.waitSynced()
}

func (g *syncGate) await(step <-chan struct{}, failure string) {
	g.Helper()
	select {
	case <-step:
	case <-time.After(harness.Timeout):
		require.FailNow(g, failure, g.field(g.application, "{.status}"))
	}
}
