package version

import (
	"runtime/debug"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNumberHasThreeParts(t *testing.T) {
	require.Regexp(t, `^\d+\.\d+\.\d+$`, Number())
}

func TestOnlyTheTaggedSourceIsNamedAsTheRelease(t *testing.T) {
	const commit = "0123456789abcdef0123456789abcdef01234567"
	cases := map[string]struct{ module, revision, modified, want string }{
		"go install of the tag":            {module: "vN", want: "N"},
		"go install of a candidate":        {module: "vN-rc.1", want: "N-rc.1"},
		"go install of a commit":           {module: "v0.0.0-20270109183757-0123456789ab", want: "N-dev.g0123456789ab"},
		"go install after a candidate":     {module: "vN-rc.1.0.20270109183757-0123456789ab", want: "N-dev.g0123456789ab"},
		"go install of another number":     {module: "v99.0.0", want: "N-dev"},
		"checkout of the tag":              {module: "vN", revision: commit, modified: "false", want: "N"},
		"checkout of the tag with changes": {module: "vN+dirty", revision: commit, modified: "true", want: "N-dev.g0123456789ab.dirty"},
		"checkout without tags":            {module: "(devel)", revision: commit, modified: "false", want: "N-dev.g0123456789ab"},
		"source without Git":               {module: "(devel)", want: "N-dev"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			info := &debug.BuildInfo{
				Main:     debug.Module{Version: strings.Replace(c.module, "N", Number(), 1)},
				Settings: []debug.BuildSetting{{Key: "vcs.revision", Value: c.revision}, {Key: "vcs.modified", Value: c.modified}},
			}
			require.Equal(t, strings.Replace(c.want, "N", Number(), 1), buildFrom(info).Version)
		})
	}
}
