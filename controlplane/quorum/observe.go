package quorum

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Objects holds the Kubernetes objects of one control plane. They are read-only.
type Objects struct {
	Namespace, Name string
	// Plane is nil for an unmanaged control plane.
	Plane     *v1alpha1.VirtualizedControlPlane
	VMs       []kubevirtv1.VirtualMachine
	VMIs      []kubevirtv1.VirtualMachineInstance
	Launchers []corev1.Pod
	// PDBs holds at least those that select a member's pod or its next one, and the one with the control plane's name.
	PDBs  []policyv1.PodDisruptionBudget
	Nodes Nodes
	// Claims holds, by name, the existing claims of the members' disks. If it is nil, the disks are not checked.
	Claims map[string]*corev1.PersistentVolumeClaim
	// ClaimsDenied is true if the reader may not read claims, so that no member is known to come back with its data.
	ClaimsDenied bool
	// PinnedClaims holds the names of the claims that are bound to a volume with node affinity. It is needed only for the
	// volumes in the template of a VM that has a medium in a CD-ROM drive. See [vmpolicy.ClaimName].
	PinnedClaims map[string]bool
	// VolumeAffinity holds, by the name of a claim, the node affinity of its volume if that has one. It should cover the
	// disks and the EFI state of the members that are unschedulable, and for [Nodes.WithDisksOf] those of all members.
	VolumeAffinity map[string]*corev1.NodeSelector
	// VerdictsExpire is when the members' verdicts become too old to rely on. The zero time means never.
	VerdictsExpire time.Time
	// OutOfScope is true if the controller is limited to other namespaces. Nothing then updates Plane's status or the verdicts.
	OutOfScope bool
}

// Observe returns the control plane's state at now. Watches lag independently; a member whose objects disagree is not
// healthy.
func Observe(o *Objects, now time.Time) *Group {
	if o.Plane != nil && len(vmpolicy.Unadopted(o.Plane, o.VMs)) > 0 { // it only shares the name of an unmanaged one
		o = new(*o)
		o.Plane = nil
	}
	g := &Group{Namespace: o.Namespace, Name: o.Name, OutOfScope: o.OutOfScope, observedAt: now, nodes: o.Nodes}
	health := o.healthConfig(g)
	g.Target = health.Target
	timing := Timing{health.Stabilization.Value(), health.StartTimeout.Value(), health.InstallTimeout.Value()}
	o.collectMembers(g)
	for _, m := range g.Members {
		m.isStranger = o.Plane != nil && vmpolicy.IndexOf(o.Plane, m.Name) < 0
		o.observeMember(m)
		if g.Target != nil {
			m.storedVerdict = VerdictOf(m.VM)
		}
	}
	// The rest needs the nodes and the disks of all members.
	g.until = o.assessDisks(g, timing.Stabilization, now)
	for _, m := range g.Members {
		o.restoreStatus(m)
		o.setVolumeAffinity(m)
		o.setHealth(g, m, timing)
		m.RestartProblem = o.checkNextStart(g, m)
		m.awaitsRollout = o.awaitsRollout(m)
		m.Override = g.overrideOn(o.Nodes[m.Node], now)
		if m.Override != nil {
			m.Until = sooner(m.Until, m.Override.Until)
		}
	}
	g.Unverified = g.unverified()
	g.ConnectionProblem = o.checkConnection(g)
	g.replacement = o.replacementProblem()
	g.OtherNodes = o.readOtherNodes(g)
	o.checkPDBs(g)
	o.observeStart(g, timing.Start)
	return g
}

// setHealth completes the member's phase and health problem. A later step knows more, so its problem replaces an earlier one.
func (o *Objects) setHealth(g *Group, m *Member, timing Timing) {
	now := g.observedAt
	verdict := o.currentVerdict(g, m, now)
	m.targetCheck = checkOf(verdict, m)
	switch {
	case m.Phase == "":
		m.checkHealth(verdict, timing, now)
		o.checkDisks(m)
	case m.Phase == v1alpha1.MemberMigrating:
		m.checkMigration(verdict)
	case m.Unschedulable:
		m.HealthProblem = o.placementProblem(g, m)
	}
	m.UpdatePhase(timing, now)
	m.Evidence.SetInstalled(m.Installed)
	m.checkReplacement()
	o.explainDisks(m)
	if o.hasLeftEtcd(m) {
		m.Phase = v1alpha1.MemberLeaving
		m.Unschedulable = false
		m.HealthProblem = problem.None
	}
	m.Unjoined = o.isUnjoined(m, verdict)
	g.setHungSince(m)
	o.checkTransit(g, m, timing.Start)
}

// healthConfig returns spec.health or, if unmanaged, the defaults overridden by VM annotations.
func (o *Objects) healthConfig(g *Group) v1alpha1.Health {
	if o.Plane != nil {
		g.Managed = true
		g.Guarded = true
		g.hasImage = member.HasImage(o.Plane)
		g.isRolloutBusy = o.Plane.Status.LastRollout().State != v1alpha1.RolloutIdle
		g.AllowDowntime = o.Plane.Spec.AllowDowntime && o.Plane.Spec.Replicas == 1
		return o.Plane.Spec.Health
	}
	health := v1alpha1.Health{StartTimeout: "10m", InstallTimeout: "1h"}
	var secret string
	for i := range o.VMs {
		annotations := o.VMs[i].Annotations
		g.Guarded = g.Guarded || annotations[markers.Guard] == "true"
		secret = max(secret, annotations[markers.TargetSecret])
		if d := v1alpha1.Duration(annotations[markers.Stabilization]); d.Value() > health.Stabilization.Value() {
			health.Stabilization = d
		}
	}
	health.Stabilization = cmp.Or(health.Stabilization, "1m")
	if secret != "" {
		health.Target = &v1alpha1.Target{SecretName: secret, Interval: "10s"}
	}
	return health
}

// collectMembers adds a member for each declared name, VM and VMI.
func (o *Objects) collectMembers(g *Group) {
	named := func(name string) *Member {
		if g.Member(name) == nil {
			g.Members = append(g.Members, &Member{Name: name})
		}
		return g.Member(name)
	}
	for i := 0; o.Plane != nil && i < int(o.Plane.Spec.Replicas); i++ {
		named(vmpolicy.NameOf(o.Plane, i))
	}
	for i := range o.VMs {
		named(o.VMs[i].Name).VM = &o.VMs[i]
	}
	for i := range o.VMIs {
		named(o.VMIs[i].Name).VMI = &o.VMIs[i]
	}
	// Like the PDB, count a foreign VM with the label only while it runs.
	g.Members = slices.DeleteFunc(g.Members, func(m *Member) bool {
		isForeign := o.Plane != nil && !Declared(o.Plane, m.Name) && !o.Controls(m)
		return isForeign && m.VMI == nil
	})
	slices.SortFunc(g.Members, func(a, b *Member) int { return cmp.Compare(a.Name, b.Name) })
}

// ClaimNames returns the names that Claims must cover. The other fields must be set.
func (o *Objects) ClaimNames() (names []string) {
	var g Group
	o.collectMembers(&g)
	for _, m := range g.Members {
		names = append(names, o.memberObjects(m).ClaimNames()...)
	}
	return names
}

func (o *Objects) memberObjects(m *Member) *member.Objects {
	return &member.Objects{Name: m.Name, Plane: o.Plane, VM: m.VM, VMI: m.VMI, Claims: o.Claims}
}

// restoreStatus loads persisted state. Unmanaged VMs count as installed, which protects them best.
func (o *Objects) restoreStatus(m *Member) {
	previous := &m.Evidence.Previous
	m.Installed = m.Evidence.Installed || o.Plane == nil
	m.Agentless = previous.Agentless
	pastItsStart := []v1alpha1.MemberPhase{v1alpha1.MemberHealthy, v1alpha1.MemberUnhealthy, v1alpha1.MemberUnknown}
	m.WasHealthy = previous.Instance == m.VMIUID && slices.Contains(pastItsStart, previous.Phase)
	if previous.InstallingSince != nil {
		m.InstallingSince = previous.InstallingSince.Time
	}
}

// Controls reports whether Plane owns the member's VM. It checks the name too, since owner references can be forged.
func (o *Objects) Controls(m *Member) bool {
	return o.Plane != nil && m.VM != nil && metav1.IsControlledBy(m.VM, o.Plane) && vmpolicy.IndexOf(o.Plane, m.Name) >= 0
}

// Surplus reports whether an owned member is beyond spec.replicas.
func (o *Objects) Surplus(m *Member) bool { return o.Controls(m) && !Declared(o.Plane, m.Name) }

// Declared reports whether the spec asks for a member of that name.
func Declared(plane *v1alpha1.VirtualizedControlPlane, name string) bool {
	index := vmpolicy.IndexOf(plane, name)
	return index >= 0 && index < int(plane.Spec.Replicas)
}
