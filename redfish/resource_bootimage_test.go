package redfish_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

func (m *fakeMachine) BootImage(ctx context.Context, medium redfish.Medium, resetType redfish.ResetType, options oem.BootImageOptions) (redfish.TaskID, oem.BootImageWarnings, error) {
	m.media = append(m.media, fmt.Sprintf("boot %s %s %v", medium.Image, resetType, options))
	m.accepted = options.Accepted
	var warnings oem.BootImageWarnings
	if strings.HasSuffix(medium.Image, "/unreachable.iso") {
		warnings = oem.BootImageWarnings{Disruption: "No quorum.", Unchecked: "No check."}
	}
	if options.DryRun {
		return "", warnings, m.writeErr
	}
	audit.NoteWrite(ctx)
	return "cp1.node-0.b0", warnings, m.writeErr
}

func (m *fakeMachine) CancelTask(ctx context.Context, _ redfish.TaskID) error {
	audit.NoteWrite(ctx)
	return m.writeErr
}

const (
	bootImageURI = node0 + "/Actions/Oem/KubeVirt.BootImage"
	uploadID     = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	imageURL     = `"Image":"http://img.example.test/a.iso"`
	uploadFields = `"UploadSizeBytes":5,"UploadId":"` + uploadID + `"`
)

func TestBootImageAssumesNoConsent(t *testing.T) {
	for body, want := range map[string]string{
		imageURL: "boot http://img.example.test/a.iso On {false [] false 0 }",
		imageURL + `,"ResetType":"ForceRestart","OverwriteData":true`: "boot http://img.example.test/a.iso ForceRestart {true [] false 0 }",
		`"Image":"upload:a%20b.iso",` + uploadFields:                  "boot upload:a%20b.iso On {false [] false 5 " + uploadID + "}",
	} {
		f := newBackend()
		resp := serve(redfish.New(options(f)), post("operator", bootImageURI, "{"+body+"}"))
		require.Equal(t, http.StatusAccepted, resp.Code, resp.Body.String())
		require.Equal(t, []string{want}, f.machines[0].media)
		require.Len(t, f.machines[0].records, 1)
		require.NotContains(t, f.machines[0].records[0].Message, uploadID)
		require.NotContains(t, f.machines[0].records[0].Message, "/a.iso")
	}
}

func TestDryRunOfBootImageIsNoChange(t *testing.T) {
	f := newBackend()
	resp := serve(redfish.New(options(f)), post("operator", bootImageURI, "{"+imageURL+`,"DryRun":true}`))
	require.Equal(t, http.StatusNoContent, resp.Code, resp.Body.String())
	require.Empty(t, f.machines[0].records)
	require.Equal(t, "true", resp.Header().Get("X-Image-Checked"))
}

func TestBootImageSendsEveryWarning(t *testing.T) {
	const image = `"Image":"http://img.example.test/unreachable.iso"`
	for body, want := range map[string]struct {
		status  int
		checked string
	}{
		image:                    {http.StatusAccepted, ""},
		image + `,"DryRun":true`: {http.StatusOK, "false"},
	} {
		resp := serve(redfish.New(options(newBackend())), post("operator", bootImageURI, "{"+body+"}"))
		require.Equal(t, want.status, resp.Code)
		require.Equal(t, want.checked, resp.Header().Get("X-Image-Checked"))
		require.Regexp(t, "No quorum.*No check", resp.Body.String())
	}
}

func TestBootImageNamesTheInvalidParameter(t *testing.T) {
	for name, test := range map[string]struct{ body, want string }{
		"no image":             {"", "Image"},
		"a claim as the image": {`"Image":"pvc://cp1/node-1-root"`, "Image"},
		"a volume":             {imageURL + `,"UploadVolume":"node-1-root"`, "UploadVolume"},
		"a power-off":          {imageURL + `,"ResetType":"ForceOff"`, "GracefulRestart"},
		"vague consent":        {imageURL + `,"OverwriteData":"maybe"`, "OverwriteData"},
		"a misspelt dry run":   {imageURL + `,"dryRun":true`, "use DryRun"},
		"a URL to upload":      {imageURL + "," + uploadFields, "upload:"},
		"a path to upload":     {`"Image":"upload:a/b.iso",` + uploadFields, "upload:"},
		"a control character":  {`"Image":"upload:a%1B.iso",` + uploadFields, "printable"},
		"a long name":          {`"Image":"upload:` + strings.Repeat("a", 256) + `",` + uploadFields, "255"},
		"no size":              {`"Image":"upload:a","UploadId":"` + uploadID + `"`, "UploadSizeBytes"},
		"a huge size":          {`"Image":"upload:a","UploadSizeBytes":9000000000000000000`, "UploadSizeBytes"},
		"a guessable ID":       {`"Image":"upload:a","UploadSizeBytes":5,"UploadId":"1"`, "UploadId"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			resp := serve(redfish.New(options(f)), post("operator", bootImageURI, "{"+test.body+"}"))
			require.Equal(t, http.StatusBadRequest, resp.Code, resp.Body.String())
			require.Contains(t, resp.Body.String(), test.want)
			require.Empty(t, f.machines[0].media)
		})
	}
}

func TestAuditOfBootImageNamesEitherConsentToOverwriteData(t *testing.T) {
	for consent, isNamed := range map[string]bool{
		`"OverwriteData":true`: true,
		`"Oem":{"KubeVirt":{"AcceptedRisks":["DataOverwritten"]}}`: true,
		`"Oem":{"KubeVirt":{"AcceptedRisks":["GuestRunning"]}}`:    false,
	} {
		f := newBackend()
		resp := serve(redfish.New(options(f)), post("operator", bootImageURI, "{"+imageURL+","+consent+"}"))
		require.Equal(t, http.StatusAccepted, resp.Code, resp.Body.String())
		require.Equal(t, isNamed, strings.Contains(f.machines[0].records[0].Message, "overwrite data"), consent)
	}
}
