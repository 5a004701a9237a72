package administrator

import (
	"encoding/pem"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	targetSecret = "target"
	pollInterval = time.Second
)

// targetCluster is a mock of a kubeadm cluster's API server. It shows the observer's etcd without any delay, and answers
// only while that has quorum.
type targetCluster struct {
	history *history
	name    string

	mu sync.Mutex
	// state is as of the start of the present poll.
	state *plane
	// answered holds a revision for each of the last polls, up to which the answers showed all changes.
	answered []revision
}

// connect gives a control plane a target cluster, which its spec then names.
func (a *administrator) connect(plane string) {
	a.history.note(func(o *observer) { o.planes[plane].connected = true })
	server := harness.NewServer(a, &targetCluster{history: a.history, name: plane})
	server.StartTLS()
	config := &rest.Config{Host: server.URL, BearerToken: "reader"}
	config.CAData = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	secret := a.manifest("{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {kubeconfig: %q}}", targetSecret, harness.Kubeconfig(a, config))
	a.create(kindSecret, plane, secret)
}

func (c *targetCluster) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if r.URL.Path == "/readyz" {
		c.beginPoll()
	}
	if c.state == nil || !c.state.hasQuorum() {
		http.Error(w, "[-]etcd failed", http.StatusInternalServerError)
		return
	}
	items, found := c.list(r)
	if !found {
		http.NotFound(w, r)
		return
	}
	body, _ := yaml.YAMLToJSON([]byte("items: [" + strings.Join(items, ", ") + "]")) // the controller reports a malformed response
	_, _ = w.Write(body)
}

// beginPoll also measures the time that detection takes, in polls, so that it grows with the load. The controller has stored
// the result of a poll when it begins the next, and has acted on it when it begins the one after that.
func (c *targetCluster) beginPoll() {
	shown := c.history.settled()
	o := c.history.observe(never)
	c.state = o.planes[c.name]
	// A controller that has been stopped, or lacks a permission, may not have stored its results.
	isUndisturbed := !o.withdrawn && (len(c.answered) == 0 || o.guarded <= c.answered[0])
	if !isUndisturbed || !c.state.hasQuorum() {
		c.answered = nil
		return
	}
	c.answered = append(c.answered, shown)
	if len(c.answered) > 2 {
		seen := c.answered[0]
		c.answered = c.answered[1:]
		c.history.noteAsWatched(func(o *observer) { o.detect(o.planes[c.name], seen) })
	}
}

// list returns the objects at a path, as YAML.
func (c *targetCluster) list(r *http.Request) (items []string, found bool) {
	switch r.URL.Path {
	case "/readyz", "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases":
		return nil, true
	case "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases":
		return []string{fmt.Sprintf("{spec: {renewTime: %q}}", time.Now().Format(metav1.RFC3339Micro))}, true
	case "/api/v1/nodes":
		return c.forEachNode(func(m *member) string {
			return fmt.Sprintf("{metadata: {name: %s}, status: %s}", m.name, readiness(m.down == never || m.etcdFailed && m.absent == never))
		}), true
	case "/api/v1/namespaces/kube-system/pods":
		return c.forEachNode(func(m *member) string {
			return fmt.Sprintf("{spec: {nodeName: %s, containers: [{readinessProbe: {}}]}, status: %s}", m.name, readiness(m.down == never && m.isVoter))
		}), true
	default:
		return nil, false
	}
}

func (c *targetCluster) forEachNode(describe func(*member) string) (items []string) {
	for _, m := range c.state.members {
		if m.hasNode {
			items = append(items, describe(m))
		}
	}
	return items
}

func readiness(isReady bool) string {
	if isReady {
		return "{conditions: [{type: Ready, status: 'True'}]}"
	}
	return "{conditions: [{type: Ready, status: 'False'}]}"
}

// mark writes to an object that is watched, and returns a revision that follows all earlier writes.
func (a *administrator) mark() revision {
	node := ref{kindNode, "", nodeNames[0]}
	a.patch(node, "metadata: {annotations: {%s: %s}}", changeAnnotation, a.newName("target"))
	return revisionOf(a.get(node))
}

// changeTarget gives the change a revision of its own.
func (a *administrator) changeTarget(members []string, change func(o *observer, member string)) {
	a.mark()
	a.history.note(func(o *observer) {
		for _, name := range members {
			change(o, name)
		}
	})
}

// surplus returns the names that the spec in version control does not have.
func (a *administrator) surplus(plane string) (names []string) {
	for i := a.specs[plane].replicas; i < maxReplicas; i++ {
		names = append(names, memberName(plane, i))
	}
	return names
}

// leaveEtcd annotates the surplus members as having left etcd. If that is "early", they have not. Only a connected target
// cluster can contradict the annotation, so it is true for any other.
func (a *administrator) leaveEtcd(args []string) {
	if args[1] != "early" {
		a.removeVoters(args)
		a.deleteNodes(args)
	}
	for _, name := range a.surplus(args[0]) {
		a.patch(memberRef(kindVM, name), "metadata: {annotations: {%s: 'true'}}", leftEtcdAnnotation)
	}
}

func (a *administrator) removeVoters(args []string) {
	if a.connected {
		a.changeTarget(a.surplus(args[0]), (*observer).removeVoter)
	}
}

func (a *administrator) deleteNodes(args []string) {
	a.changeTarget(a.surplus(args[0]), (*observer).deleteNode)
}

// stopEtcd leaves the guest and its pod ready. It lasts until the guest restarts. It spares a member that is not yet healthy,
// because the mock has no boot IDs by which to tell a result about the previous guest from one about this guest.
func (a *administrator) stopEtcd(args []string) {
	vcp, vmi := a.history.latest(memberRef(kindVCP, planeOf(args[0]))), a.history.latest(memberRef(kindVMI, args[0]))
	if a.connected && vcp != nil && vmi != nil && slices.Contains(vcp.installed, vmi.uid) {
		a.patch(vmi.ref, "metadata: {annotations: {%s: 'true'}}", etcdStoppedAnnotation)
	}
}

func (a *administrator) startEtcd(args []string) {
	for _, member := range membersOf(args[0]) {
		a.patch(memberRef(kindVMI, member), "metadata: {annotations: {%s: null}}", etcdStoppedAnnotation)
	}
}

func (a *administrator) addDeadVoter(args []string) {
	if a.connected {
		a.changeTarget([]string{memberName(args[0], physicalIndex)}, (*observer).addDeadVoter)
	}
}

func (a *administrator) removeDeadVoter(args []string) {
	a.retireVoter(refusal{member: memberName(args[0], physicalIndex)})
}
