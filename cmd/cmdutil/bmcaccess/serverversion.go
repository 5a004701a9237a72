package bmcaccess

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"

	utilversion "k8s.io/apimachinery/pkg/util/version"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// oldestServer is the first release that enforces all that the commands send with a change. An older server would ignore a
// condition that it does not know, and make the change. Raise this when the commands begin to send a new one.
const oldestServer = "0.8.0"

// ErrOldServer means that the server is older than the commands need for a change or a console.
var ErrOldServer = errors.New("the server is too old")

// CheckServerVersion returns [ErrOldServer] unless the server says that it is recent enough.
func (e *Evidence) CheckServerVersion() error {
	reported := e.Oem.KubeVirt.ServerVersion
	if server, err := utilversion.ParseGeneric(reported); err == nil && server.AtLeast(utilversion.MustParseGeneric(oldestServer)) {
		return nil
	}
	return fmt.Errorf("%w: its version is %s, and this command (%s) needs %s or later; upgrade it, or use the command line of its version",
		ErrOldServer, cmp.Or(text.Excerpt(reported), "0.7.0 or earlier"), version.Current().Version, oldestServer)
}

// VerifyServer is [Access.Verify] when no VM is selected. It judges the server by its first system, if it shows any.
func VerifyServer(ctx context.Context, c *bmcclient.Client) error {
	var page struct{ Members []Evidence }
	if err := c.GetExpanded(ctx, bmc.ServiceRoot+"Systems", 1, url.Values{"$top": {"1"}}, &page); err != nil {
		return err
	}
	if len(page.Members) == 0 || page.Members[0].Oem.KubeVirt.Name == "" { // it may be deleted during the expansion
		return nil
	}
	return page.Members[0].CheckServerVersion()
}
