package guest_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func TestContentRoundTrips(t *testing.T) {
	for text, tc := range map[string]struct {
		want      guest.Content
		formatted string
	}{
		"empty":     {guest.Of(guest.Empty), "empty"},
		"blank":     {guest.Of(guest.Blank), "blank"},
		"labelled":  {guest.Of(guest.Labelled), "labelled"},
		"data":      {guest.Of(guest.Data), "data"},
		"os":        {guest.Of(guest.OS), "os"},
		"  live ":   {guest.Of(guest.Live), "live"},
		"installer": {guest.Content{Kind: guest.Installer, After: 5 * time.Second, Then: guest.ThenReboot}, "installer after=5s then=reboot"},
		"installer then=stay disk=root after=250ms": {
			guest.Content{Kind: guest.Installer, After: 250 * time.Millisecond, Then: guest.ThenStay, Disk: "root"}, "installer after=250ms then=stay disk=root"},
	} {
		t.Run(text, func(t *testing.T) {
			c, err := guest.ParseContent(text)
			require.NoError(t, err)
			require.Equal(t, tc.want, c)
			require.Equal(t, tc.formatted, c.String())
		})
	}
}

func TestInvalidContentIsRejected(t *testing.T) {
	for text, want := range map[string]string{
		"":                     "must not be empty",
		"OS":                   "must be empty, blank",
		"after=5s":             "must be empty, blank",
		"live after=5s":        "live takes no options",
		"installer after=soon": "invalid duration",
		"installer after=-1s":  "invalid duration",
		"installer then=quit":  "must be reboot, poweroff or stay",
		"installer disk=":      "missing disk name",
		"installer speed=2":    "use after=, then= or disk=",
	} {
		t.Run(text, func(t *testing.T) {
			_, err := guest.ParseContent(text)
			require.ErrorContains(t, err, want)
		})
	}
}

func FuzzParseContent(f *testing.F) {
	f.Add("installer after=5s then=reboot disk=root")
	f.Add("os")
	f.Fuzz(func(t *testing.T, text string) {
		c, err := guest.ParseContent(text)
		if err != nil {
			return
		}
		reparsed, err := guest.ParseContent(c.String())
		require.NoError(t, err)
		require.Equal(t, c, reparsed)
	})
}

func TestImageHeaderDeclaresContent(t *testing.T) {
	for name, tc := range map[string]struct {
		head    string
		want    string
		found   bool
		wantErr bool
	}{
		"first line":          {"GUEST-CONTENT installer after=1s\nrest", "installer after=1s then=reboot", true, false},
		"later line":          {"#!\nGUEST-CONTENT live\r\n", "live", true, false},
		"NUL-terminated":      {"GUEST-CONTENT data\x00\x00", "data", true, false},
		"nothing":             {"ISO9660", "", false, false},
		"after the first KiB": {strings.Repeat("x", guest.ImageHead) + "GUEST-CONTENT live\n", "", false, false},
		"unknown content":     {"GUEST-CONTENT windows\n", "", false, true},
		"an empty image":      {"", "", false, false},
	} {
		t.Run(name, func(t *testing.T) {
			c, found, err := guest.ImageContent([]byte(tc.head))
			require.Equal(t, tc.wantErr, err != nil, err)
			require.Equal(t, tc.found, found)
			require.Equal(t, tc.want, c.String())
		})
	}
}

func TestDiskContentPrecedence(t *testing.T) {
	for name, tc := range map[string]struct {
		kind         guest.DeviceKind
		volume       guest.Volume
		onVMI, onPVC string
		want         guest.ContentKind
		wantErr      bool
	}{
		"no volume":                     {guest.Disk, guest.NoVolume, "", "", guest.Empty, false},
		"an empty drive":                {guest.CDROM, guest.NoVolume, "", "", guest.Empty, false},
		"an empty PVC":                  {guest.Disk, guest.Claim, "", "", guest.Blank, false},
		"an imported PVC as disk":       {guest.Disk, guest.ImportedClaim, "", "", guest.OS, false},
		"an imported PVC as CD":         {guest.CDROM, guest.ImportedClaim, "", "", guest.Live, false},
		"a container disk":              {guest.Disk, guest.ContainerDisk, "", "", guest.OS, false},
		"a container disk as CD":        {guest.CDROM, guest.ContainerDisk, "", "", guest.Live, false},
		"an empty disk":                 {guest.Disk, guest.EmptyDisk, "", "", guest.Blank, false},
		"cloud-init":                    {guest.CDROM, guest.ConfigDrive, "", "", guest.Data, false},
		"PVC annotation":                {guest.Disk, guest.ImportedClaim, "", "labelled", guest.Labelled, false},
		"VMI annotation overrides PVC":  {guest.Disk, guest.ImportedClaim, "blank", "labelled", guest.Blank, false},
		"NIC with a PXE server":         {guest.NIC, guest.NoVolume, "live", "", guest.Live, false},
		"invalid annotation is ignored": {guest.Disk, guest.ContainerDisk, "full", "blank", guest.OS, true},
	} {
		t.Run(name, func(t *testing.T) {
			c, err := guest.Holds(tc.kind, tc.volume, tc.onVMI, tc.onPVC)
			require.Equal(t, tc.wantErr, err != nil, err)
			require.Equal(t, tc.want, c.Kind)
		})
	}
}
