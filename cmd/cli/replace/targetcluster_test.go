package replace

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/replace/kubeadm"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// etcdMember is an entry of the fake etcd, as etcdctl prints it.
type etcdMember struct {
	ID         uint64   `json:"ID"`
	Name       string   `json:"name,omitempty"`
	ClientURLs []string `json:"clientURLs,omitempty"`
	IsLearner  bool     `json:"isLearner,omitempty"`
	// vm is the VM in which it runs.
	vm types.UID
}

// targetCluster is a fake kubeadm cluster that runs in the VMs of a [cluster]. A new VM joins it in three steps.
type targetCluster struct {
	*cluster
	api  client.WithWatch
	etcd []*etcdMember
	// broken names the members whose etcd fails although their VM runs.
	broken []string
	// joinSteps is how far a new VM gets: 1 adds a learner, 2 starts it and 3 promotes it.
	joinSteps int
	// failingExecs is how many of the next commands fail, as during an election.
	failingExecs int
	// isControllerDown keeps the controller from noticing the replacement.
	isControllerDown bool
	// beforeWrite may fail a write in the target cluster before it takes effect.
	beforeWrite func() error
}

func inTargetCluster(t *testing.T, edit func(*quorum.Objects), test func(*testing.T, *targetCluster)) {
	withoutDataDisk := func(o *quorum.Objects) { // only prod-0 has it attached
		spec := &o.VMs[0].Spec.Template.Spec
		o.Plane.Spec.DataDisks = nil
		spec.Volumes, spec.Domain.Devices.Disks = spec.Volumes[:len(spec.Volumes)-1], spec.Domain.Devices.Disks[:len(spec.Domain.Devices.Disks)-1]
		if edit != nil {
			edit(o)
		}
	}
	inCluster(t, withoutDataDisk, func(t *testing.T, hosts *cluster) {
		secretType := func(o client.Object) []string { return []string{string(o.(*corev1.Secret).Type)} }
		api := fake.NewClientBuilder().WithIndex(&corev1.Secret{}, "type", secretType).Build()
		c := &targetCluster{cluster: hosts, api: api, joinSteps: 3, beforeWrite: func() error { return nil }}
		for i := range hosts.original.VMs {
			machine := &hosts.original.VMs[i]
			// The IDs need all 64 bits, as etcd's do.
			c.etcd = append(c.etcd, &etcdMember{ID: 0xfedcba9876543210 + uint64(i), Name: machine.Name, ClientURLs: clientURLs(machine.Name), vm: machine.UID})
			c.addNode(machine)
			c.addEtcdPod(machine.Name)
		}
		hosts.afterAdvance = func() { c.answer(); c.join() }
		test(t, c)
	})
}

func addressOf(name string) string { return "192.0.2.2" + name[len(name)-1:] }

func clientURLs(name string) []string { return []string{"https://" + addressOf(name) + ":2379"} }

func (c *targetCluster) addNode(machine *kubevirtv1.VirtualMachine) {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{
		Name: machine.Name, UID: "node-of-" + machine.UID, Labels: map[string]string{"node-role.kubernetes.io/control-plane": ""},
	}}
	node.Status.Addresses = []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: addressOf(machine.Name)}}
	node.Status.NodeInfo = corev1.NodeSystemInfo{SystemUUID: strings.ToUpper(string(machine.Spec.Template.Spec.Domain.Firmware.UUID)), BootID: "boot"}
	require.NoError(c.t, c.api.Create(c.t.Context(), node), "the old Node must be gone")
}

func (c *targetCluster) addEtcdPod(node string) {
	require.NoError(c.t, c.api.Create(c.t.Context(), &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: metav1.NamespaceSystem, Name: "etcd-" + node, Labels: map[string]string{"component": "etcd"},
			Annotations: map[string]string{"kubeadm.kubernetes.io/etcd.advertise-client-urls": clientURLs(node)[0]},
		},
		Spec: corev1.PodSpec{NodeName: node},
	}))
}

func (c *targetCluster) editNode(name string, edit func(*corev1.Node)) {
	var node corev1.Node
	require.NoError(c.t, c.api.Get(c.t.Context(), client.ObjectKey{Name: name}, &node))
	require.NoError(c.t, c.api.Delete(c.t.Context(), &node))
	edit(&node)
	node.ResourceVersion = ""
	require.NoError(c.t, c.api.Create(c.t.Context(), &node))
}

func (c *targetCluster) stored() *member.Replacement {
	stored, err := member.ReplacementOf(c.plane())
	require.NoError(c.t, err)
	return stored
}

// answer stands in for the controller, which notes a replacement on the old VM.
func (c *targetCluster) answer() {
	machine, stored := c.vm(), c.stored()
	if stored == nil || stored.VM != machine.UID || c.isControllerDown {
		return
	}
	report := record.MemberReport{VM: string(machine.UID), ControlPlane: "prod", Members: []string{machine.Name}, Phase: record.MemberUnhealthy, Replacing: true}
	require.NoError(c.t, hosting.Annotate(c.t.Context(), c.cluster, machine, map[string]string{record.MemberAnnotation: report.String()}))
}

func (c *targetCluster) join() {
	machine := c.vm()
	if machine.UID == c.original.VMs[c.index].UID || !c.isRunning(machine.UID) {
		return
	}
	switch i := slices.IndexFunc(c.etcd, func(e *etcdMember) bool { return e.vm == machine.UID }); {
	case i < 0 && c.joinSteps >= 1:
		c.uids++
		c.etcd = append(c.etcd, &etcdMember{ID: 0x1000 + uint64(c.uids), IsLearner: true, vm: machine.UID})
	case i < 0:
	case c.etcd[i].Name == "" && c.joinSteps >= 2:
		c.etcd[i].Name, c.etcd[i].ClientURLs = machine.Name, clientURLs(machine.Name)
		c.addNode(machine)
	case c.joinSteps >= 3:
		c.etcd[i].IsLearner = false
	}
}

func (c *targetCluster) isRunning(uid types.UID) bool {
	var machines kubevirtv1.VirtualMachineList
	require.NoError(c.t, c.WithWatch.List(c.t.Context(), &machines))
	return slices.ContainsFunc(machines.Items, func(machine kubevirtv1.VirtualMachine) bool {
		return machine.UID == uid && c.exists(machine.Name, &kubevirtv1.VirtualMachineInstance{})
	})
}

// powerOff stops a member as if it had died long ago.
func (c *targetCluster) powerOff(index int) {
	defer func(index int) { c.index = index }(c.index)
	c.index = index
	c.setRunStrategy(kubevirtv1.RunStrategyHalted)
	c.advance()
}

// works takes an etcd member without a VM for one on a server elsewhere.
func (c *targetCluster) works(e *etcdMember) bool {
	return !e.IsLearner && !slices.Contains(c.broken, e.Name) && (e.vm == "" || c.isRunning(e.vm))
}

func (c *targetCluster) voters() (names []string) {
	for _, e := range c.etcd {
		if c.works(e) {
			names = append(names, e.Name)
		}
	}
	return names
}

func (c *targetCluster) exec(ctx context.Context, pod *corev1.Pod, command []string) ([]byte, error) {
	if c.failingExecs--; c.failingExecs >= 0 || ctx.Err() != nil || !slices.Contains(c.voters(), pod.Spec.NodeName) {
		return nil, errors.New("context deadline exceeded")
	}
	args := slices.DeleteFunc(slices.Clone(command[1:]), func(word string) bool { return strings.HasPrefix(word, "--") })
	switch args[0] + " " + args[1] {
	case "member list":
		return json.Marshal(map[string]any{"members": c.etcd})
	case "endpoint health":
		return c.endpointHealth(strings.Split(strings.TrimPrefix(command[1], "--endpoints="), ","))
	default:
		require.Equal(c.t, []string{"member", "remove"}, args[:2])
		return nil, c.removeMember(args[2])
	}
}

func (c *targetCluster) endpointHealth(endpoints []string) (out []byte, err error) {
	var results []map[string]any
	for _, endpoint := range endpoints {
		isHealthy := slices.ContainsFunc(c.etcd, func(e *etcdMember) bool { return slices.Contains(e.ClientURLs, endpoint) && c.works(e) })
		results = append(results, map[string]any{"endpoint": endpoint, "health": isHealthy, "error": "context deadline exceeded"})
		if !isHealthy {
			err = errors.New("command terminated with exit code 1")
		}
	}
	out, _ = json.Marshal(results)
	return out, err
}

func (c *targetCluster) removeMember(id string) error {
	i := slices.IndexFunc(c.etcd, func(e *etcdMember) bool { return strconv.FormatUint(e.ID, 16) == id })
	require.GreaterOrEqual(c.t, i, 0, id)
	require.False(c.t, c.isRunning(c.etcd[i].vm), "a running member was removed")
	if err := c.beforeWrite(); err != nil {
		return err
	}
	c.etcd = slices.Delete(c.etcd, i, i+1)
	require.GreaterOrEqual(c.t, len(c.voters()), 2)
	return c.wrote("remove etcd member "+id, nil)
}

// options replaces these members from an ISO.
func (c *targetCluster) options(members ...string) Options {
	o := c.cluster.options()
	o.Members, o.LeftEtcd, o.Timeout = members, false, 2*time.Minute
	o.Eject = func(_ context.Context, m vm.MemberKey) error {
		require.Contains(c.t, c.voters(), m.Name)
		return c.wrote("eject "+m.Name, nil)
	}
	o.Target = &kubeadm.Cluster{Host: "192.0.2.10", Exec: c.exec, Client: interceptor.NewClient(c.api, interceptor.Funcs{
		Delete: func(ctx context.Context, api client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			if slices.Contains(options, client.DeleteOption(client.DryRunAll)) {
				return api.Delete(ctx, o, options...)
			}
			if err := c.beforeWrite(); err != nil {
				return err
			}
			return c.wrote(fmt.Sprint("delete Node ", o.GetUID()), api.Delete(ctx, o, options...))
		},
	})}
	return o
}

// run checks after each write that no disk goes while etcd lists its member.
func (c *targetCluster) run(o Options) error {
	after := c.afterWrite
	defer func() { c.afterWrite = after }()
	c.afterWrite = func() error {
		if last := c.writes[len(c.writes)-1]; strings.HasPrefix(last, "delete *") {
			require.False(c.t, slices.ContainsFunc(c.etcd, func(e *etcdMember) bool { return e.vm == c.stored().VM }), last)
		}
		return after()
	}
	return c.cluster.run(o)
}
