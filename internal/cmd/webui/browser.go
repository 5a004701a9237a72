package webui

import (
	"cmp"
	"context"
	"os/exec"
	"runtime"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/config"
)

var openers = map[string]string{"darwin": "open", "windows": "explorer"}

// openBrowser does not wait, because the program may be the browser itself, which outlives the command.
func openBrowser(ctx context.Context, env config.LookupEnv, link string) error {
	chosen, _ := env("BROWSER")
	browser := exec.CommandContext(context.WithoutCancel(ctx), cmp.Or(chosen, openers[runtime.GOOS], "xdg-open"), link) //nolint:gosec // the user's choice
	browser.Env = slices.DeleteFunc(browser.Environ(), func(v string) bool { return strings.HasPrefix(v, cmdutil.PasswordVariable+"=") })
	detach(browser)
	if err := browser.Start(); err != nil {
		return err
	}
	return browser.Process.Release()
}
