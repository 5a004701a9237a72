package tutorial

import (
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const planGuide = "../../docs/guides/plan-control-plane.md"

// The guides share one lab. Each starts from an empty namespace, so that it can run alone.
func TestLabTutorialGuidesForControlPlanes(t *testing.T) {
	shell := startHosting(t)
	for _, guide := range []struct {
		page   string
		follow func(hosting)
	}{
		{"plan-control-plane", func(h hosting) { h.follow(Guide{Ignore: regexp.MustCompile(`(warnings|not checked|passed): \d+`)}) }},
		{"create-control-plane", hosting.followCreate},
		{"create-from-image", hosting.followImage},
		{"change-control-plane", hosting.followChange},
		{"maintain-nodes", hosting.followMaintain},
		{"recover-member", hosting.followRecover},
		{"replace-member", hosting.followReplace},
		{"adopt", hosting.followAdopt},
		{"member-disks", hosting.followDisks},
		{"shut-down", hosting.followShutDown},
		{"harvester", hosting.followHarvester},
	} {
		t.Run(guide.page, func(t *testing.T) {
			h := hosting{t, shell}
			h.reset()
			guide.follow(h)
		})
	}
}

func (h hosting) followCreate() {
	h.runStep(planGuide, "kubectl apply")
	h.runStep(planGuide, "cat > prod.yaml")
	h.run(`echo '  health: {stabilization: 1s}' >> prod.yaml`)
	h.follow(Guide{Ignore: anyMember, Before: map[string]func(){
		"connect prod": func() {
			h.await("healthyMembers", "3")
			h.awaitReason("Drainable", "TargetClusterNotConnected")
			h.startTarget()
		},
	}})
}

// test/real forms a cluster in this way on real guests.
func (h hosting) followImage() {
	h.runStep(planGuide, "kubectl apply")
	h.run(`echo 'ssh-ed25519 AAAA/+ user' > key.pub`)
	image := harness.ServeImage(h.t, "os")
	h.follow(Guide{
		Skip: map[string]string{"ssh core@": "simulated guests run no kubeadm"},
		Before: map[string]func(){
			"kubectl apply": func() {
				h.run(`sed -i -e 's|https://images.example.com/kubeadm-node.qcow2|%s|' -e 's/^  health:/&\n    stabilization: 1s/' prod.yaml`, image)
			},
		},
	})
}

func (h hosting) followChange() {
	h.createPlane()
	skip := map[string]string{"--member prod-3,prod-4": "the lab has no nodes for the new members"}
	h.follow(Guide{Skip: skip, Before: map[string]func(){
		"rolling-restart": func() {
			h.awaitReason("Progressing", "UpToDate")
			h.awaitHealthy()
		},
		"left-etcd":  func() { h.requireDisksKept("in (prod-3, prod-4)") },
		"delete vcp": func() { h.requireDisksKept("-l vcp-cluster=prod") },
		// A member that is known never to have run is deleted without a confirmation. That knowledge ends with its first VMI.
		`"replicas": 3`: func() {
			h.run(`kubectl wait vcp/prod -n cp1 --for=condition=Provisioned --timeout=5m
				kubectl patch vm prod-{3,4} -n cp1 --type=merge -p 'spec: {runStrategy: Always}'`)
			h.await("members[3].phase", "Pending")
			h.await("members[4].phase", "Pending")
			h.run(`kubectl wait vm/prod-{3,4} -n cp1 --for=jsonpath='{.status.created}'=true --timeout=5m
				kubectl patch vm prod-{3,4} -n cp1 --type=merge -p 'spec: {runStrategy: Halted}'`)
			h.await("members[3].phase", "Off")
			h.await("members[4].phase", "Off")
		},
	}})
}

// requireDisksKept runs a step that deletes disks while their VMs exist, as someone does who repeats it later.
func (h hosting) requireDisksKept(part string) {
	const page = "../../docs/guides/change-control-plane.md"
	steps := Read(h.t, page)
	i := slices.IndexFunc(steps, func(step Step) bool { return step.contains(part) })
	require.NotEqual(h.t, -1, i, "%s has no command with %q", page, part)
	script := regexp.MustCompile(`--timeout=\w+`).ReplaceAllString(steps[i].Script, "--timeout=1s")
	h.run(`disks() { kubectl get datavolumes,pvc -n cp1 -o custom-columns=:.metadata.name,:.metadata.deletionTimestamp | grep root; }
		before=$(disks)
		set +e # like a terminal, which goes on after a failure
		%s
		test "$(disks)" = "$before"`, script)
}

func (h hosting) followMaintain() {
	h.createPlane()
	h.follow(Guide{
		Watch: []string{"kubectl drain node-2", "--follow"},
		// The controller runs here, so the PDB may have that value already.
		Ignore: regexp.MustCompile(generated.String() + `|patched.*`),
		Before: map[string]func(){
			"kubectl drain node-2": func() { h.awaitReason("Placed", "AwaitingHost") },
			"maintain node-1": func() {
				h.run(`kubectl drain node-2 --ignore-daemonsets --delete-emptydir-data`)
				h.awaitReason("Placed", "AwaitingHost")
				h.run(`kubectl uncordon node-2`)
				h.awaitHealthy()
			},
			"--reason": h.awaitHealthy,
		},
	})
}

func (h hosting) followRecover() {
	h.createPlane()
	h.run(`kubectl annotate node node-1 guest.kubevirt-redfish.io/node-down=true`)
	h.await("members[0].phase", "Lost")
	h.follow(Guide{
		Before: map[string]func(){
			"rolling-restart": func() {
				h.run(`kubectl annotate vmi prod-0 -n cp1 guest.kubevirt-redfish.io/ready=false`) // a hung guest would take five minutes to stop
				h.await("members[0].phase", "Unhealthy")
			},
			"out-of-service-": func() {
				h.await("members[0].phase", "Pending")
				h.run(`kubectl annotate node node-1 guest.kubevirt-redfish.io/node-down-
					kubectl wait node/node-1 --for=condition=Ready --timeout=5m`)
			},
		},
	})
}

// test/real runs the commands for a kubeadm cluster on real guests.
func (h hosting) followReplace() {
	const reason = "simulated guests run no etcd"
	h.createPlane()
	h.follow(Guide{Skip: map[string]string{"etcdctl": reason, "--target-kubeconfig": reason}})
}

func (h hosting) followAdopt() {
	h.run(`for vm in vm-{1,2,3}; do sed s/NAME/$vm/ testdata/unmanaged-vm.yaml | kubectl create -n cp1 -f -; done`)
	h.startInOrder("vm-1", "vm-2", "vm-3")
	h.run(`kubectl wait vmi -n cp1 --all --for=condition=AgentConnected --timeout=5m`)
	h.follow(Guide{Before: map[string]func(){"rolling-restart": func() {
		h.awaitReason("Drainable", "TargetClusterNotConnected")
		h.run(`kubectl patch vcp prod -n cp1 --type=merge -p 'spec: {acceptedRules: [etcd-health]}'`) // in place of connect
		h.awaitHealthy()
	}}})
	h.run(`kubevirt-redfish lint -n cp1`)
}

func (h hosting) followDisks() {
	h.createPlane()
	h.follow(Guide{Before: map[string]func(){
		"VirtualMachineRestore": func() {
			h.create(`{apiVersion: snapshot.kubevirt.io/v1beta1, kind: VirtualMachineSnapshot, metadata: {name: prod-0-monday},
			  spec: {source: {apiGroup: kubevirt.io, kind: VirtualMachine, name: prod-0}}}`)
			h.run(`kubectl wait vmsnapshot/prod-0-monday -n cp1 --for=condition=Ready --timeout=5m`)
		},
		"Progressing": func() { h.awaitReason("Progressing", "ConfirmationRequired") },
	}})
}

func (h hosting) followShutDown() {
	// The lab has no virt-operator to set this condition.
	h.run(`kubectl patch kubevirt kubevirt -n kubevirt --subresource=status --type=merge \
		-p 'status: {conditions: [{type: Available, status: "True"}]}'`)
	h.createPlane()
	h.run(`kubectl create namespace cp2
		sed 's/name: prod/name: dev/' testdata/prod.yaml | kubectl apply -n cp2 -f -
		kubectl wait vcp/dev -n cp2 --for=condition=Provisioned --timeout=5m
		kubectl annotate pvc -n cp2 dev-{0,1,2}-root --overwrite guest.kubevirt-redfish.io/content=os
		kubectl patch vm -n cp2 dev-{0,1,2} --type=merge -p 'spec: {runStrategy: Always}'
		kubectl wait vcp/dev -n cp2 --for=jsonpath='{.status.healthyMembers}'=3 --timeout=5m`)
	h.follow(Guide{Ignore: regexp.MustCompile(`(?m)^cp\d/\w+: \w+-\d:`), Before: map[string]func(){
		"kubevirt-redfish status": func() {
			h.run(`kubectl wait vcp --all -A --for=jsonpath='{.status.conditions[?(@.type=="Available")].reason}'=Stopped --timeout=5m`)
		},
		// The controller may have seen two members stop before the third, and another guide may have left such an Event.
		"kubectl uncordon": func() { h.run(`kubectl delete events -A --field-selector reason=QuorumLost`) },
	}})
	h.run(`kubectl get events -A --field-selector reason=QuorumLost -o name > lost; diff /dev/null lost`)
}

// The product recognizes Harvester by its storage class. test/controlplane imitates its webhooks.
func (h hosting) followHarvester() {
	h.create(`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: harvester-longhorn}, provisioner: none}`)
	h.createPlane()
	h.follow(Guide{Ignore: anyMember, Before: map[string]func(){
		"get vmi":    func() { h.awaitReason("Placed", "AwaitingHost") },
		"eject prod": h.awaitHealthy,
		"runStrategy": func() {
			h.run(`kubectl patch vm prod-0 -n cp1 --type=merge -p 'spec: {runStrategy: RerunOnFailure}'`)
		},
	}})
}
