package preflight

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// LatencyOptions configures the storage latency Jobs.
type LatencyOptions struct {
	// Image is this program's image. If empty, the check is skipped.
	Image string
	// Parallel limits how many nodes are measured at once. The default is spec.replicas.
	Parallel int
	// Clusters is the number of concurrent writers on each node, at most [MaxClusters]. The default is 1.
	Clusters int
	// Timeout is for each Job.
	Timeout time.Duration
}

const checkStorageLatency preflight.Check = "storage-latency"

// MaxClusters keeps each writer's result within its share of a pod's 12 KiB of termination messages.
const MaxClusters = 32

// checkLatency measures the class of the etcd disk, and that of the root disk, where etcd runs unless the guest mounts
// the etcd disk.
func (p *Prober) checkLatency(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, facts *preflight.Facts) preflight.Report {
	nodes, _ := facts.Hosts()
	if len(nodes) == 0 || facts.EtcdClass() == "" || facts.RootClass() == "" {
		return preflight.Report{preflight.NotChecked.Because("Found no node or StorageClass to measure.").WithFix("fix the hosts and storage checks first")}
	}
	report := p.measureClass(ctx, plane, facts, facts.EtcdClass())
	if facts.RootClass() == facts.EtcdClass() {
		return report
	}
	for _, result := range p.measureClass(ctx, plane, facts, facts.RootClass()) {
		report = append(report, rootDiskResult(result))
	}
	return report
}

// rootDiskResult is for a root disk beside an etcd disk. A slow one is only a warning, because the etcd disk makes up for
// it with installers that do not measure it.
func rootDiskResult(result preflight.Result) preflight.Result {
	if result.Status != preflight.Failed {
		return result
	}
	return preflight.Warning.Because("%s The Agent-based Installer and ZTP refuse such a root disk, even with an etcd disk.", result.Reason).
		WithFix("use a faster class for rootDisk; with other installers it is enough to mount the etcd disk as kubevirt-redfish snippets shows")
}

// measureClass runs one Job on each candidate node.
func (p *Prober) measureClass(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, facts *preflight.Facts, class string) preflight.Report {
	nodes, tolerations := facts.Hosts()
	writers := max(p.Latency.Clusters, 1)
	report := make(preflight.Report, len(nodes))
	var jobs errgroup.Group
	jobs.SetLimit(cmp.Or(p.Latency.Parallel, int(plane.Spec.Replicas)))
	for i, node := range nodes {
		spec := p.newPodSpec(class, writers)
		spec.Affinity = affinityTo(node)
		spec.Tolerations = tolerations
		jobs.Go(func() error {
			pod, err := p.runJob(ctx, p.newJob(client.ObjectKeyFromObject(plane), spec))
			report[i] = resultOn(class, node, writers, latencyResult(terminationMessages(pod), err))
			return nil
		})
	}
	_ = jobs.Wait()
	return report
}

// resultOn adds to a result where it was measured.
func resultOn(class, node string, writers int, result preflight.Result) preflight.Result {
	load := ""
	if writers > 1 {
		load = fmt.Sprintf(", slowest of %d writers", writers)
	}
	result.Reason = fmt.Sprintf("Class %s on %s%s: %s.", class, node, load, result.Reason)
	return result
}

// latencyResult judges the slowest writer. If one failed, the load was too low to tell.
func latencyResult(messages []string, err error) preflight.Result {
	const fix = "see the Events of the namespace, --latency-image and --latency-timeout"
	if apierrors.IsForbidden(err) {
		return preflight.NotChecked.Because("%v", err).WithFix("allow creating and deleting Jobs, and listing pods, in the namespace")
	}
	if err != nil {
		return preflight.NotChecked.Because("%v", err).WithFix(fix)
	}
	var slowest Latency
	for _, message := range messages {
		var l Latency
		if json.Unmarshal([]byte(message), &l) != nil || l.Writes == 0 {
			return preflight.NotChecked.Because("the probe ended with %q", message).WithFix(fix)
		}
		if l.P99 >= slowest.P99 {
			slowest = l
		}
	}
	if slowest.IsFast() {
		return preflight.Passed.Because("%s", slowest)
	}
	return preflight.Failed.Because("%s", slowest).WithFix("use a faster StorageClass for etcd, such as local NVMe")
}
