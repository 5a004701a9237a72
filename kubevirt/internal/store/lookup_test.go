package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestIDsOfBothConventions(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}, {Name: "again", Namespace: "cp1", Names: []string{"a"}}},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "a", 2), modeltest.VM("cp2", "b", 3), modeltest.VM("cp1", "with.dots", 4), modeltest.VM("cp1", "cp2.b", 5))
	type asked struct {
		convention Convention
		grants     []auth.ChassisName
		id         string
	}
	all := []auth.ChassisName{"one", "two"}
	tests := map[string]struct {
		asked
		namespace, name string
		canonical       redfish.SystemID
	}{
		"enhanced":                               {asked{Enhanced, all, "cp1.a"}, "cp1", "a", "cp1.a"},
		"enhanced, dots in the name":             {asked{Enhanced, all, "cp1.with.dots"}, "cp1", "with.dots", "cp1.with.dots"},
		"enhanced, bare name is an alias":        {asked{Enhanced, all, "b"}, "cp2", "b", "cp2.b"},
		"enhanced, bare name with dots":          {asked{Enhanced, all, "with.dots"}, "cp1", "with.dots", "cp1.with.dots"},
		"enhanced, bare name in two":             {asked{Enhanced, all, "a"}, "cp1", "a", "cp1.a"},
		"enhanced, bare name, first is hidden":   {asked{Enhanced, []auth.ChassisName{"two"}, "a"}, "cp2", "a", "cp2.a"},
		"enhanced, looks like another's id":      {asked{Enhanced, all, "cp2.b"}, "cp2", "b", "cp2.b"},
		"enhanced, the one that looks alike":     {asked{Enhanced, all, "cp1.cp2.b"}, "cp1", "cp2.b", "cp1.cp2.b"},
		"legacy":                                 {asked{Legacy, all, "b"}, "cp2", "b", "b"},
		"legacy, enhanced is an alias":           {asked{Legacy, all, "cp2.b"}, "cp2", "b", "b"},
		"legacy, first of a name in two":         {asked{Legacy, all, "a"}, "cp1", "a", "a"},
		"legacy, first by its alias":             {asked{Legacy, all, "cp1.a"}, "cp1", "a", "a"},
		"legacy, second keeps the enhanced id":   {asked{Legacy, all, "cp2.a"}, "cp2", "a", "cp2.a"},
		"legacy, the only one for this caller":   {asked{Legacy, []auth.ChassisName{"two"}, "a"}, "cp2", "a", "a"},
		"legacy, dots in the name":               {asked{Legacy, all, "with.dots"}, "cp1", "with.dots", "with.dots"},
		"legacy, name looks like another's id":   {asked{Legacy, all, "cp1.cp2.b"}, "cp1", "cp2.b", "cp1.cp2.b"},
		"legacy, looks alike, other one hidden":  {asked{Legacy, []auth.ChassisName{"one"}, "cp2.b"}, "cp1", "cp2.b", "cp2.b"},
		"legacy, a later chassis of the same VM": {asked{Legacy, []auth.ChassisName{"again"}, "a"}, "cp1", "a", "a"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			principal := modeltest.Principal(tc.grants...)
			f := s.Find(principal, tc.id, tc.convention)
			require.NotNil(t, f.Machine)
			require.Equal(t, model.Key{Namespace: tc.namespace, Name: tc.name}, f.Key)
			require.Equal(t, tc.canonical, f.SystemID)
			again := s.Find(principal, string(f.SystemID), tc.convention)
			require.Equal(t, f.Key, again.Key, "the canonical id leads back")
		})
	}
}

func TestListedIDsAreUniqueAndLeadToTheirMachines(t *testing.T) {
	s := storeOf([]auth.Chassis{{Name: "one", Namespace: "cp1"}, {Name: "two", Namespace: "cp2"}, {Name: "half", Namespace: "cp2", Names: []string{"a"}}},
		modeltest.VM("cp1", "a", 1), modeltest.VM("cp2", "a", 2), modeltest.VM("cp2", "b", 3), modeltest.VM("cp1", "cp2.b", 4), modeltest.VM("cp1", "cp2.a", 5))
	for _, convention := range []Convention{Enhanced, Legacy} {
		for _, grants := range [][]auth.ChassisName{{"one"}, {"two"}, {"half"}, {"one", "half"}, {"*"}} {
			principal := modeltest.Principal(grants...)
			machines := map[model.Key]bool{}
			ids := s.list(principal, auth.AllChassis, convention).IDs
			for _, id := range ids {
				f := s.Find(principal, string(id), convention)
				require.NotNil(t, f.Machine, "%s %v: %s", convention, grants, id)
				require.Equal(t, id, f.SystemID)
				machines[f.Key] = true
			}
			require.Len(t, machines, len(ids), "%s %v: %v", convention, grants, ids)
		}
	}
}
