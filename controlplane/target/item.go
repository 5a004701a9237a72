package target

import (
	"slices"
	"strings"
)

// item holds the fields read from a Node, Pod, Lease, ConfigMap or OpenShift Etcd.
type item struct {
	Metadata struct {
		Name string
		// The timestamps are text in UTC, which sorts by time.
		CreationTimestamp, DeletionTimestamp string
		Annotations, Labels                  map[string]string
	}
	Data map[string]string
	Spec struct {
		NodeName      string
		Unschedulable bool
		Containers    []container
		// RenewTime is text, because it is only compared with its earlier value.
		RenewTime            string
		LeaseDurationSeconds int32
	}
	Status struct {
		Phase      string
		Conditions []condition
		Addresses  []struct{ Address string }
		NodeInfo   struct{ SystemUUID, BootID, OSImage string }
	}
}

type container struct{ ReadinessProbe *struct{} }

type condition struct{ Type, Status, Reason, Message string }

func (i *item) condition(kind string) condition {
	for _, c := range i.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return condition{}
}

func (i *item) hasAddress(address string) bool {
	return slices.Contains(i.Status.Addresses, struct{ Address string }{address})
}

func (i *item) isReady() bool { return i.condition("Ready").Status == "True" }

// shortName returns a host name without its domain.
func shortName(host string) string {
	name, _, _ := strings.Cut(host, ".")
	return name
}
