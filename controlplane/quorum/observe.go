package quorum

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Objects are what the cluster holds of one control plane. They are only read.
type Objects struct {
	Namespace, Name string
	// Plane is nil for one that is made by hand.
	Plane     *v1alpha1.VirtualizedControlPlane
	Machines  []kubevirtv1.VirtualMachine
	Instances []kubevirtv1.VirtualMachineInstance
	Launchers []corev1.Pod
	// Budgets are all of the namespace.
	Budgets []policyv1.PodDisruptionBudget
	Hosts   Hosts
}

// Observe is the control plane at that time. Watches show kinds of objects at different times: where they disagree, the
// member is not healthy.
func Observe(o *Objects, now time.Time) *Group {
	g := &Group{Namespace: o.Namespace, Name: o.Name}
	health := o.health(g)
	g.Target = health.Target
	timing := Timing{health.Stabilization.Value(), health.StartTimeout.Value(), health.InstallTimeout.Value()}
	o.gather(g)
	for _, m := range g.Members {
		o.look(m, g.Target != nil)
		o.recall(m)
		m.Judge(timing, now)
		if o.left(m) {
			m.Phase, m.Problem = v1alpha1.MemberLeaving, ""
		}
	}
	o.budgets(g)
	return g
}

// health is that of the spec; for a control plane made by hand its defaults, and what annotations say.
func (o *Objects) health(g *Group) v1alpha1.Health {
	if o.Plane != nil {
		g.Guarded = true
		return o.Plane.Spec.Health
	}
	health := v1alpha1.Health{StartTimeout: "10m", InstallTimeout: "1h"}
	var secret string
	for i := range o.Machines {
		notes := o.Machines[i].Annotations
		g.Guarded = g.Guarded || notes[markers.Guard] == "true"
		secret = max(secret, notes[markers.TargetSecret])
		if d := v1alpha1.Duration(notes[markers.Stabilization]); d.Value() > health.Stabilization.Value() {
			health.Stabilization = d
		}
	}
	health.Stabilization = cmp.Or(health.Stabilization, "1m")
	if secret != "" {
		health.Target = &v1alpha1.Target{SecretName: secret, Interval: "10s"}
	}
	return health
}

// gather makes a member of each name that is declared, or that a VM or an instance has.
func (o *Objects) gather(g *Group) {
	member := func(name string) *Member {
		if g.Member(name) == nil {
			g.Members = append(g.Members, &Member{Name: name})
		}
		return g.Member(name)
	}
	for i := 0; o.Plane != nil && i < int(o.Plane.Spec.Replicas); i++ {
		member(vmpolicy.MemberName(o.Name, i))
	}
	for i := range o.Machines {
		member(o.Machines[i].Name).VM = &o.Machines[i]
	}
	for i := range o.Instances {
		member(o.Instances[i].Name).VMI = &o.Instances[i]
	}
	g.Members = slices.DeleteFunc(g.Members, func(m *Member) bool { // a stranger with the label counts while it runs, as for the budget
		return o.Plane != nil && m.VMI == nil && !Declared(o.Plane, m.Name) && !o.Controls(m)
	})
	slices.SortFunc(g.Members, func(a, b *Member) int { return cmp.Compare(a.Name, b.Name) })
}

// recall adds what the status remembers. A VM that is made by hand is taken for installed, which protects it best.
func (o *Objects) recall(m *Member) {
	if o.Plane == nil {
		m.Installed = true
		return
	}
	for _, was := range o.Plane.Status.Members {
		if was.Name != m.Name {
			continue
		}
		m.Installed = was.Installed
		m.WasHealthy = was.Instance == m.Instance && (was.Phase == v1alpha1.MemberHealthy || was.Phase == v1alpha1.MemberUnhealthy)
		if was.InstallingSince != nil {
			m.InstallingSince = was.InstallingSince.Time
		}
	}
}

// Controls reports whether the member's VM was made for the VirtualizedControlPlane. Anybody can write an owner reference.
func (o *Objects) Controls(m *Member) bool {
	return o.Plane != nil && m.VM != nil && metav1.IsControlledBy(m.VM, o.Plane) && among(o.Name, vmpolicy.MostMembers, m.Name)
}

// Surplus reports whether it was, and is beyond its replicas.
func (o *Objects) Surplus(m *Member) bool { return o.Controls(m) && !Declared(o.Plane, m.Name) }

// Declared reports whether the spec asks for a member of that name.
func Declared(plane *v1alpha1.VirtualizedControlPlane, name string) bool {
	return among(plane.Name, int(plane.Spec.Replicas), name)
}

// among reports whether the name is that of one of a control plane's first n members.
func among(plane string, n int, name string) bool {
	for i := range n {
		if name == vmpolicy.MemberName(plane, i) {
			return true
		}
	}
	return false
}

func (o *Objects) left(m *Member) bool {
	if !o.Surplus(m) {
		return false
	}
	seen := VerdictOf(m.VM).Left
	return m.VM.Annotations[markers.LeftEtcd] == "true" || seen != 0 && seen == o.Plane.Generation
}

// budgets finds those over the members' pods, and whether they can ever let one go.
func (o *Objects) budgets(g *Group) {
	for i := range o.Budgets {
		b := &o.Budgets[i]
		selector, err := metav1.LabelSelectorAsSelector(b.Spec.Selector)
		if err != nil || g.First(func(m *Member) bool { return selector.Matches(launcherLabels(g, m)) }) == nil {
			continue
		}
		g.Budgets = append(g.Budgets, b.Name)
		least, most := b.Spec.MinAvailable, vmpolicy.MinAvailable(len(g.Members))
		if least == nil || least.Type == intstr.String || least.IntValue() > most {
			g.Obstacle = fmt.Sprintf("PodDisruptionBudget %s can never be met: it needs minAvailable %d, as a number", b.Name, most)
		}
	}
	slices.Sort(g.Budgets)
	if len(g.Budgets) > 1 {
		g.Obstacle = fmt.Sprintf("the PodDisruptionBudgets %s select members of %s, and with more than one each eviction fails", strings.Join(g.Budgets, " and "), g.Name)
	}
}

func launcherLabels(g *Group, m *Member) labels.Set {
	if m.Pod != nil {
		return m.Pod.Labels
	}
	return vmpolicy.LauncherLabels(g.Name)
}
