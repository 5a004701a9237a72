package maintenance

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

// BarePods has, for each node, the pods that a drain would delete and that nothing would create again, as sorted
// NAMESPACE/NAME. They may belong to any tenant, so they must not be named in a control plane's status or Events.
type BarePods map[string][]string

// ReadBarePods lists the VMIs once from cached, and the pods of each node from live.
func ReadBarePods(ctx context.Context, live, cached client.Reader, nodes []string) (BarePods, error) {
	bare := BarePods{}
	if len(nodes) == 0 {
		return bare, nil
	}
	bareVMIs, err := readBareVMIs(ctx, cached)
	if err != nil {
		return nil, err
	}
	names := make([][]string, len(nodes))
	err = parallel.Each(nodes, func(i int, node string) error {
		pods, err := listPodsOn(ctx, live, node)
		names[i] = namesOfBare(pods, bareVMIs)
		return err
	})
	if err != nil {
		return nil, err
	}
	for i, node := range nodes {
		bare[node] = names[i]
	}
	return bare, nil
}

func listPodsOn(ctx context.Context, live client.Reader, node string) ([]corev1.Pod, error) {
	var pods corev1.PodList
	if err := live.List(ctx, &pods, client.MatchingFields{"spec.nodeName": node}); err != nil {
		return nil, fmt.Errorf("failed to list the pods of %s: %w", node, err)
	}
	return pods.Items, nil
}

// readBareVMIs returns the VMIs that an eviction would end for good, because no VM or replica set stands behind them.
func readBareVMIs(ctx context.Context, r client.Reader) (sets.Set[types.UID], error) {
	var vmis kubevirtv1.VirtualMachineInstanceList
	if err := r.List(ctx, &vmis, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to list VMIs: %w", err)
	}
	bare := sets.New[types.UID]()
	for i := range vmis.Items {
		vmi := &vmis.Items[i]
		if metav1.GetControllerOfNoCopy(vmi) == nil && endsOnEviction(vmi) {
			bare.Insert(vmi.UID)
		}
	}
	return bare, nil
}

// endsOnEviction is false if KubeVirt refuses the eviction, as it does in order to migrate the VMI. The source is
// pod-eviction-admitter.go of KubeVirt 1.9.
func endsOnEviction(vmi *kubevirtv1.VirtualMachineInstance) bool {
	switch ptr.Deref(vmi.Spec.EvictionStrategy, kubevirtv1.EvictionStrategyNone) {
	case kubevirtv1.EvictionStrategyLiveMigrate, kubevirtv1.EvictionStrategyExternal:
		return false
	case kubevirtv1.EvictionStrategyLiveMigrateIfPossible:
		return !vmi.IsMigratable()
	default:
		return true
	}
}

func namesOfBare(pods []corev1.Pod, bareVMIs sets.Set[types.UID]) (names []string) {
	for i := range pods {
		if pod := &pods[i]; isBare(pod, bareVMIs) {
			names = append(names, pod.Namespace+"/"+pod.Name)
		}
	}
	slices.Sort(names)
	return names
}

// isBare starts from the rule of `kubectl drain --force`, which asks only whether the pod has a controller (unreplicatedFilter
// in kubectl 1.34). But a VMI never creates a second pod, and some pods come back although they name no controller.
func isBare(pod *corev1.Pod, bareVMIs sets.Set[types.UID]) bool {
	if rankOf(pod) == rankSkip || pod.DeletionTimestamp != nil {
		return false
	}
	if owner := metav1.GetControllerOfNoCopy(pod); owner != nil {
		return bareVMIs.Has(owner.UID)
	}
	// The BMC server starts its importer again until the import ends.
	isOurImporter := pod.Labels[markers.ManagedBy] == markers.Product && pod.Labels[markers.Component] == markers.Importer
	return !isOurImporter && !belongsToStaticPodOperator(pod)
}

// belongsToStaticPodOperator recognizes the helpers of OpenShift's etcd, API server, controller manager and scheduler. They
// name no controller, but their operators create them again. Every control plane node has guard pods, so on a compact
// cluster they would stop every maintenance. Users cannot request a project whose name begins with "openshift-".
//
// The source is pkg/operator/staticpod/controller/{guard,installer,prune} in openshift/library-go, release-4.22 (ab645e8bf).
// Catalog pods need no exemption: their CatalogSource has been their controller since Operator Lifecycle Manager 0.25.
func belongsToStaticPodOperator(pod *corev1.Pod) bool {
	isHelper := slices.Contains([]string{"guard", "installer", "pruner"}, pod.Labels["app"])
	return isHelper && strings.HasPrefix(pod.Namespace, "openshift-") && strings.HasSuffix(pod.Name, "-"+pod.Spec.NodeName)
}

// DescribeBarePods says why the pods hold a maintenance up, and how to go on.
func DescribeBarePods(names []string) string {
	return "nothing would create pod " + joinTruncated(names, ", ") + " again; remove such pods yourself, " +
		"or allow their deletion with spec.deleteBarePods (maintain --delete-bare-pods)"
}

// waitForBarePods handles those that arrived after the check, or whose drain an older release began. It stops all evictions,
// so that no further member goes down for a drain that cannot finish. The zero decision means that none is in the way.
func (s hostState) waitForBarePods() decision {
	if s.Spec.DeleteBarePods {
		return decision{}
	}
	toEvict := slices.DeleteFunc(slices.Clone(s.pods), func(pod corev1.Pod) bool { return s.isRescheduled(&pod) })
	names := namesOfBare(toEvict, s.bareVMIs)
	if len(names) == 0 {
		return decision{}
	}
	return decision{reason: "the drain of " + s.host.Name + " waits: " + DescribeBarePods(names)}
}

// barePodsMaxAge limits what a waiting maintenance costs. It is reconciled whenever any member changes, and the cache
// has only the pods of VMIs.
const barePodsMaxAge = 10 * time.Second

// barePodsRead is the last list of one node's bare pods.
type barePodsRead struct {
	names []string
	at    time.Time
}

// observeBarePods sets s.BarePods for the nodes among which the step Checking chooses. It needs the rest of s.
func (r *Reconciler) observeBarePods(ctx context.Context, s *state) error {
	maps.DeleteFunc(r.barePods, func(_ string, last barePodsRead) bool { return s.isPast(last.at.Add(barePodsMaxAge)) })
	host := activeHost(s.HostMaintenance)
	if host == nil || host.Step != v1alpha1.HostChecking || s.Spec.DeleteBarePods {
		return nil
	}
	// The check passes only with the Lease, and the cordon follows, so this time an old list will not do.
	if s.leaseHolder == s.Name {
		delete(r.barePods, host.Name)
	}
	s.BarePods = BarePods{}
	if err := r.addBarePods(ctx, s, []string{host.Name}); err != nil {
		return err
	}
	if s.Spec.OnFailure != v1alpha1.SkipOnFailure || s.describeBlockers(host.Name) == "" {
		return nil
	}
	// Another node may take this one's turn. The pods of those that are blocked anyway do not matter yet.
	candidates, _ := s.splitByBlockers(namesOf(remainingHosts(s.HostMaintenance)), s.Spec.AllowDowntime)
	return r.addBarePods(ctx, s, candidates)
}

// addBarePods lists only the nodes for which there is no recent list.
func (r *Reconciler) addBarePods(ctx context.Context, s *state, nodes []string) error {
	unread := slices.DeleteFunc(slices.Clone(nodes), func(node string) bool { return !r.barePods[node].at.IsZero() })
	found, err := ReadBarePods(ctx, r.Live, r.Client, unread)
	if err != nil {
		return err
	}
	if r.barePods == nil {
		r.barePods = map[string]barePodsRead{}
	}
	for node, names := range found {
		r.barePods[node] = barePodsRead{names: names, at: r.Now()}
	}
	for _, node := range nodes {
		s.BarePods[node] = r.barePods[node].names
	}
	return nil
}
