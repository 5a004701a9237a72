package kubevirt

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// untrustedImageWithLongHost returns an image whose certificate only the importer rejects, if CDI may have further CAs.
func untrustedImageWithLongHost(t *testing.T) redfish.Medium {
	t.Helper()
	images, _ := startSelfSignedServer(t, nil)
	return redfish.Medium{Image: strings.Replace(images.URL, "127.0.0.1", "[0000:0000:0000:0000:0000:ffff:127.0.0.1]", 1) + "/a.iso"}
}

func (b *Backend) requireRemedy(t *testing.T, id redfish.TaskID, want remedy.ID) {
	t.Helper()
	task := b.waitForTask(t, id, (*redfish.Task).Over)
	require.Equal(t, want, task.Remedy, task.Message)
	require.True(t, strings.HasSuffix(task.Message, "unknown authority)."), task.Message)
}

func TestLongHostNameDoesNotCutOffTheRemedyOfBootImage(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{}, withCDIProxyCA("user-ca-bundle"))
	task, _, err := f.node0(t).BootImage(t.Context(), untrustedImageWithLongHost(t), redfish.ResetOn, oem.BootImageOptions{OverwriteData: true})
	require.NoError(t, err)
	f.requireRemedy(t, task, remedy.TrustImageCA)
}

func TestLongHostNameDoesNotCutOffTheRemedyOfAnInsertion(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{}, withCDIProxyCA("user-ca-bundle"))
	medium := untrustedImageWithLongHost(t)
	medium.Replace = true
	task, err := f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, medium)
	require.NoError(t, err)
	f.requireRemedy(t, task, remedy.TrustImageCA)

	status := f.node0(t).Describe().Media[0].Status
	require.Contains(t, status.Conditions[0].Message, remedy.TrustImageCA.Text())
	require.NoError(t, f.node0(t).EjectMedia(t.Context(), redfish.MediaCd, nil))
	f.requireRemedy(t, task, remedy.TrustImageCA)
}
