package snippets

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members/memberstest"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

type fixture struct {
	*memberstest.Fixture
	Selection
}

func newFixture(t *testing.T, changes ...func(*v1alpha1.VirtualizedControlPlane)) *fixture {
	t.Helper()
	objects := memberstest.New(t, changes...)
	return &fixture{objects, Selection{Selection: members.Selection{Namespace: "default", Name: objects.Plane.Name}}}
}

func (d *fixture) read(t *testing.T) (*ControlPlane, error) {
	t.Helper()
	return Read(t.Context(), d.Builder().Build(), d.Selection)
}

func TestReadErrorsNameTheMissingObject(t *testing.T) {
	for want, change := range map[string]func(*fixture){
		"namespace other":                        func(d *fixture) { d.Namespace = "other" },
		"the members are prod-0, prod-1, prod-2": func(d *fixture) { d.Members = []string{"prod-3"} },
		"prod-3: not created yet":                func(d *fixture) { d.Plane.Spec.Replicas = 5 },
		"prod-1-bmc has no label":                func(d *fixture) { d.Secrets[1].Labels = nil },
		"prod-1-bmc needs a password of 8 to 72": func(d *fixture) { d.Secrets[1].Data["password"] = []byte("0123") },
		"prod-1-bmc needs a username":            func(d *fixture) { d.Secrets[1].Data["username"] = []byte("admin\n") },
		"prod-1-bmc lacks username or password":  func(d *fixture) { d.Secrets[1].Data = nil },
	} {
		d := newFixture(t)
		change(d)
		_, err := d.read(t)
		require.ErrorContains(t, err, want)
	}
}
