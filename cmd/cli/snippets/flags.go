package snippets

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// memberFlags selects the members and workers of a snippet.
type memberFlags struct {
	bmcURL string
	// service is the parsed bmcURL.
	service            bmc.Service
	members            []string
	workers            labels.Selector
	username, password string
}

func (f *memberFlags) addTo(cmd *cobra.Command) {
	cmdutil.AddNamespaceFlag(cmd, cmdutil.ControlPlaneNamespaceUsage)
	members.AddFlag(cmd, &f.members)
	cmd.Flags().StringVar(&f.bmcURL, "bmc-url", "",
		"Have the installer reach the server at this `URL`, such as https://redfish.example.com. "+
			"The default comes from the control plane's status.")
}

func (f *memberFlags) validate(cmd *cobra.Command) (err error) {
	if err := members.ValidateFlag(cmd, f.members); err != nil {
		return err
	}
	if f.bmcURL == "" {
		return nil
	}
	if f.service, err = bmc.ParseService(f.bmcURL); err != nil {
		return fmt.Errorf("--bmc-url %w", err)
	}
	return nil
}

func (f *memberFlags) read(ctx context.Context, cmd *cobra.Command, c client.Reader, namespace, name string) (*ControlPlane, error) {
	plane, err := Read(ctx, c, Selection{
		Selection: members.Selection{Namespace: namespace, Name: name, Members: f.members}, BMC: f.service,
		Workers: f.workers, Login: bmc.Login{Username: f.username, Password: f.password},
	})
	if err != nil {
		return nil, err
	}
	for _, m := range slices.Concat(plane.Members, plane.Workers) {
		if warning := auth.PasswordWarning(m.Password); warning != "" && m.BMCSecretName != "" {
			cmdutil.Warn(cmd, "the password of "+m.Name+" in Secret "+m.BMCSecretName+" "+warning)
		}
	}
	return plane, nil
}
