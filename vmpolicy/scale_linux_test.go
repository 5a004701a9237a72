package vmpolicy_test

import (
	"fmt"
	"maps"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// maxGrowth is how many times as much ten times the control planes may cost.
const maxGrowth = 12

// layouts change an inventory of compliant control planes that share one namespace.
var layouts = map[string]func(*vmpolicy.Inventory){
	"compliant": func(*vmpolicy.Inventory) {},
	"compliant with expressions": func(in *vmpolicy.Inventory) {
		for i := range in.PDBs {
			in.PDBs[i].Spec.Selector = &metav1.LabelSelector{
				MatchLabels:      map[string]string{"redfish-enabled": "true"},
				MatchExpressions: []metav1.LabelSelectorRequirement{{Key: vmpolicy.ClusterLabel, Operator: metav1.LabelSelectorOpIn, Values: []string{in.PDBs[i].Name}}},
			}
		}
	},
	"no PDBs": func(in *vmpolicy.Inventory) { in.PDBs = nil },
	"one PDB for all": func(in *vmpolicy.Inventory) {
		in.PDBs = in.PDBs[:1]
		in.PDBs[0].Spec.Selector = &metav1.LabelSelector{}
	},
	"copied MAC addresses": func(in *vmpolicy.Inventory) {
		for i := range in.VMs {
			in.VMs[i].Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:00:00:01"
		}
	},
}

func manyControlPlanes(t testing.TB, count int, layout func(*vmpolicy.Inventory)) *vmpolicy.Inventory {
	t.Helper()
	model := compliantInventory(t)
	in := fixture(t, "cluster.yaml")
	for i := range count {
		name := fmt.Sprint("cp", i)
		own := map[string]string{vmpolicy.ClusterLabel: name}
		for member := range model.VMs {
			vm := model.VMs[member].DeepCopy()
			vm.Name = fmt.Sprint(name, "-", member)
			maps.Copy(vm.Labels, own)
			maps.Copy(vm.Spec.Template.ObjectMeta.Labels, own)
			spec := &vm.Spec.Template.Spec
			spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0] = vmpolicy.AntiAffinity(own)
			spec.Domain.Devices.Interfaces[0].MacAddress = fmt.Sprintf("02:00:00:%02x:%02x:%02x", i>>8, i&0xff, member)
			vmi := model.VMIs[member].DeepCopy()
			vmi.Name = vm.Name
			vmi.Spec = *spec.DeepCopy()
			maps.Copy(vmi.Labels, own)
			in.VMs = append(in.VMs, *vm)
			in.VMIs = append(in.VMIs, *vmi)
		}
		in.PDBs = append(in.PDBs, policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name}, Spec: vmpolicy.PDBSpec(3, own),
		})
		in.Planes = append(in.Planes, v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: name}})
	}
	layout(in)
	return in
}

func lint(in *vmpolicy.Inventory) {
	vmpolicy.Audit(in, vmpolicy.Options{})
	vmpolicy.Warnings(in, vmpolicy.Options{})
}

// Allocated bytes stand for CPU time, which depends on the machine.
func TestLintAllocatesInProportionToTheControlPlanes(t *testing.T) {
	for name, layout := range layouts {
		t.Run(name, func(t *testing.T) {
			allocated := func(count int) float64 {
				in := manyControlPlanes(t, count, layout)
				report := vmpolicy.Audit(in, vmpolicy.Options{})
				require.Equal(t, count, report.ControlPlanes)
				require.Equal(t, strings.HasPrefix(name, "compliant"), len(report.Findings) == 0)
				var before, after runtime.MemStats
				runtime.ReadMemStats(&before)
				lint(in)
				runtime.ReadMemStats(&after)
				return float64(after.TotalAlloc - before.TotalAlloc)
			}
			require.LessOrEqual(t, allocated(60)/allocated(6), float64(maxGrowth))
		})
	}
}

func TestFindingsNameTenOfManyOtherVMs(t *testing.T) {
	for layout, want := range map[string]string{
		"one PDB for all":      "It also selects cp1-0, cp1-1, cp1-2, cp2-0, cp2-1, cp2-2, cp3-0, cp3-1, cp3-2, cp4-0 and 5 more and counts non-members as available.",
		"copied MAC addresses": "prod/cp2-2, prod/cp3-0 and 8 more.",
	} {
		findings := vmpolicy.Audit(manyControlPlanes(t, 6, layouts[layout]), vmpolicy.Options{}).Findings
		require.Contains(t, findings[0].Reason, want)
	}
}

func TestOverlappingPDBsAreReportedOnceEachAndNotInPairs(t *testing.T) {
	const planes = 12
	in := manyControlPlanes(t, planes, func(in *vmpolicy.Inventory) {
		for i := range in.PDBs {
			in.PDBs[i].Spec.Selector = &metav1.LabelSelector{}
		}
	})
	overlaps := 0
	for _, f := range vmpolicy.Audit(in, vmpolicy.Options{}).Findings {
		if strings.Contains(f.Reason, "with two PDBs every eviction fails") {
			overlaps++
		}
	}
	require.Equal(t, planes*(planes-1), overlaps, "for each control plane, every PDB but the first")
}

func cpuTime(b *testing.B) time.Duration {
	b.Helper()
	var usage syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkLintOfTenTimesTheControlPlanes compares one namespace of 1,000 control planes with ten runs on 100 others each.
// Both sides thus read as much memory, and the processor's caches favour neither.
func BenchmarkLintOfTenTimesTheControlPlanes(b *testing.B) {
	const rounds = 25
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // one collection would outweigh a run
	for name, layout := range layouts {
		b.Run(name, func(b *testing.B) {
			large := manyControlPlanes(b, 1000, layout)
			var small []*vmpolicy.Inventory
			for range 10 {
				small = append(small, manyControlPlanes(b, 100, layout))
			}
			measure := func(all ...*vmpolicy.Inventory) time.Duration {
				runtime.GC()
				start := cpuTime(b)
				for _, in := range all {
					lint(in)
				}
				return (cpuTime(b) - start) / time.Duration(len(all))
			}
			// On a shared host even CPU time varies by half. Sums of alternating runs cancel that, but one lucky run decides a minimum.
			var totalSmall, totalLarge time.Duration
			for range rounds {
				totalSmall += measure(small...)
				totalLarge += measure(large)
			}
			growth := float64(totalLarge) / float64(totalSmall)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(totalLarge.Seconds()/rounds, "cpu-s")
			b.ReportMetric(growth, "x-100-planes")
			require.LessOrEqual(b, growth, float64(maxGrowth))
		})
	}
}
