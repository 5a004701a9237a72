package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestInvalidInputIsRefusedByName(t *testing.T) {
	cases := map[string]struct {
		change   func(*release)
		variable string
	}{
		"no version":            {func(r *release) { r.version = "" }, "VERSION"},
		"build metadata":        {func(r *release) { r.version = "1.2.3-a+4" }, "VERSION"},
		"another number":        {func(r *release) { r.version = "1.2.4" }, "VERSION"},
		"a Git tag":             {func(r *release) { r.version = "v1.2.3" }, "VERSION"},
		"refused by Helm":       {func(r *release) { r.version = "1.2.3-my_build" }, "VERSION"},
		"no commit":             {func(r *release) { r.version = "1.2.3-dev" }, "not a Git checkout"},
		"a branch name":         {func(r *release) { r.version = "release/1" }, "VERSION"},
		"too long for a label":  {func(r *release) { r.version = "1.2.3-" + strings.Repeat("1", 58) }, "VERSION"},
		"no platform":           {func(r *release) { r.platforms = " " }, "PLATFORMS"},
		"only an architecture":  {func(r *release) { r.platforms = "linux/amd64 arm64" }, "PLATFORMS"},
		"commas":                {func(r *release) { r.platforms = "linux/amd64,linux/arm64" }, "PLATFORMS"},
		"a tag":                 {func(r *release) { r.repository += ":v1" }, "IMAGE"},
		"a URL":                 {func(r *release) { r.repository = "https://" + r.repository }, "IMAGE"},
		"no registry":           {func(r *release) { r.repository = "team/bmc" }, "IMAGE"},
		"only a registry":       {func(r *release) { r.repository = "registry.example.com" }, "IMAGE"},
		"an upper-case account": {func(r *release) { r.repository = "registry.example.com/Team/bmc" }, "IMAGE"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			r := release{number: "1.2.3", version: "1.2.3-dev.g0123456789ab.dirty-01234567", platforms: "linux/amd64 darwin/arm64", repository: "registry.example.com:5000/team/bmc"}
			require.NoError(t, r.validate())
			c.change(&r)
			require.ErrorContains(t, r.validate(), c.variable)
		})
	}
}
