package cli

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
)

func TestImportExitCodes(t *testing.T) {
	args := []string{"import", "--to", "/disk/disk.img", "--message-to=m"}
	for name, tc := range map[string]struct {
		args []string
		fail error
		code int
	}{
		"done":        {args, nil, 0},
		"retryable":   {args, errors.New("expected HTTP status 200, got 503"), 1},
		"permanent":   {args, &imagesource.Unusable{Reason: "The source has no such image."}, 3},
		"no target":   {[]string{"import"}, nil, ExitUsage},
		"an argument": {append(args, "http://img.example.test/"), nil, ExitUsage},
	} {
		t.Run(name, func(t *testing.T) {
			o := run(t, "", tc.fail, tc.args...)
			require.Equal(t, tc.code, o.code, o.err)
			if tc.code == ExitUsage {
				require.Nil(t, o.imported)
				return
			}
			require.Equal(t, &ImportOptions{To: "/disk/disk.img", MessageFile: "m"}, o.imported)
		})
	}
	require.NotContains(t, run(t, "", nil, "--help").out, "the command is hidden", "it is for pods alone")
}
