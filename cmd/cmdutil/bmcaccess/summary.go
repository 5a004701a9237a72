package bmcaccess

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

// Summary is what a table shows of a ComputerSystem and its drives.
type Summary struct {
	// Err is why the VM could not be read. The other fields are then of no use.
	Err error `json:"-"`

	// PowerState is empty while the server cannot tell.
	PowerState string
	Status     struct {
		Health     string
		Conditions []Condition
	}
	Boot struct{ BootSourceOverrideEnabled, BootSourceOverrideTarget string }
	// Evidence has only the properties in [summaryProperties].
	Evidence
	VirtualMedia struct{ Members []Drive }
}

// Drive is a member of a system's collection VirtualMedia.
type Drive struct {
	ID, Image string
	Inserted  bool
}

var summaryProperties = []string{
	"PowerState", "Status", "Boot/BootSourceOverrideEnabled", "Boot/BootSourceOverrideTarget",
	"Oem/KubeVirt/Namespace", "Oem/KubeVirt/Name", "Oem/KubeVirt/UID", "Oem/KubeVirt/Node", "Oem/KubeVirt/ControlPlane",
	"Oem/KubeVirt/Activities", "Oem/KubeVirt/NextBoot",
	"VirtualMedia/Members/Id", "VirtualMedia/Members/Image", "VirtualMedia/Members/Inserted",
}

// isComplete is false if the server has left a link in the place of the drives, or of one of them.
func (s *Summary) isComplete() bool {
	drives := s.VirtualMedia.Members
	return drives != nil && !slices.ContainsFunc(drives, func(d Drive) bool { return d.ID == "" })
}

// ReadSummaries reads each VM at its own URI, where the server confirms Off with the API server. It fails only if a
// login that the VMs share is rejected. Other errors are in the summaries.
func ReadSummaries(ctx context.Context, all []*Access) ([]Summary, error) {
	summaries := make([]Summary, len(all))
	return summaries, Each(all, func(i int, a *Access) error {
		if summaries[i] = a.readSummary(ctx); a.Login.IsSharedAndRejected(summaries[i].Err) {
			return summaries[i].Err
		}
		return nil
	})
}

func (a *Access) readSummary(ctx context.Context) (s Summary) {
	query := url.Values{"$select": {strings.Join(summaryProperties, ",")}}
	if err := a.Client().GetExpanded(ctx, a.Address.Path(), 2, query, &s); err != nil {
		return Summary{Err: a.explain(err)}
	}
	if s.Err = a.compare(&s.Evidence); s.Err == nil && !s.isComplete() {
		s.Err = errors.New("the server's response lacks the drives")
	}
	return s
}

// ListSummaries is [ReadSummaries] that takes many VMs from one read of the collection Systems, if they share a login.
// A VM that the collection does not settle is read at its own URI.
func ListSummaries(ctx context.Context, all []*Access) ([]Summary, error) {
	listed, err := listShared(ctx, all)
	if err != nil {
		return nil, err
	}
	summaries := make([]Summary, len(all))
	var unsettled []*Access
	var positions []int
	for i, a := range all {
		if s := listed[client.ObjectKeyFromObject(a.target.VM)]; s != nil && a.isSettledBy(s) {
			summaries[i] = *s
		} else {
			unsettled, positions = append(unsettled, a), append(positions, i)
		}
	}
	read, err := ReadSummaries(ctx, unsettled)
	for i := range read {
		summaries[positions[i]] = read[i]
	}
	return summaries, err
}

// isSettledBy takes Off from the server's cache only if the VM that the command has just read from Kubernetes agrees.
func (a *Access) isSettledBy(s *Summary) bool {
	vm := a.target.VM
	hasNoVMI := vm.ResourceVersion != "" && !vm.Status.Created
	return s.isComplete() && (s.PowerState != "Off" || hasNoVMI) && a.compare(&s.Evidence) == nil
}

// listedPerWanted bounds the collection, so that a selection from a huge fleet stays cheap.
const listedPerWanted = 4

// listShared lists nothing if the VMs have different logins, or are so few that one round trip reads them all. It fails
// only if the login is rejected.
func listShared(ctx context.Context, all []*Access) (map[client.ObjectKey]*Summary, error) {
	hasOtherLogin := func(a *Access) bool { return !a.Login.IsShared() || a.Login != all[0].Login }
	if len(all) <= parallel.Limit || slices.ContainsFunc(all, hasOtherLogin) {
		return nil, nil
	}
	query := url.Values{
		"$select": {"Members/" + strings.Join(summaryProperties, ",Members/")},
		"$top":    {strconv.Itoa(len(all) * listedPerWanted)},
	}
	namespace := all[0].target.VM.Namespace
	if !slices.ContainsFunc(all, func(a *Access) bool { return a.target.VM.Namespace != namespace }) {
		query.Set("$filter", fmt.Sprintf("Oem/KubeVirt/Namespace eq '%s'", namespace))
	}
	var collection struct{ Members []*Summary }
	err := all[0].Client().GetExpanded(ctx, bmc.ServiceRoot+"Systems", 3, query, &collection)
	if all[0].Login.IsSharedAndRejected(err) {
		return nil, all[0].explain(err)
	}
	if err != nil {
		return nil, nil //nolint:nilerr // each VM's own request gives the cause, if it fails too
	}
	listed := map[client.ObjectKey]*Summary{}
	for _, s := range collection.Members {
		if s != nil {
			listed[client.ObjectKey{Namespace: s.Oem.KubeVirt.Namespace, Name: s.Oem.KubeVirt.Name}] = s
		}
	}
	return listed, nil
}

// Power is Unknown while the server has no connection to the cluster.
func (s *Summary) Power() string { return cmp.Or(s.PowerState, "Unknown") }
