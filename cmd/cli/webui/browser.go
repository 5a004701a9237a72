package webui

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
)

var openers = map[string]string{"darwin": "open", "windows": "explorer"}

const redirectPage = `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url=%[1]s">
<title>KubeVirt Redfish</title>
<a href="%[1]s">Open the web UI</a>
`

// openLink gives the browser a file that leads to the link, because every local user can read a process's arguments.
// Only its owner can read the file: its mode is 0600, and on Windows each user has their own temporary directory.
func openLink(ctx context.Context, env config.LookupEnv, link string) (removeFile func(), err error) {
	file, err := os.CreateTemp("", cmdutil.Program+"-ui-*.html")
	if err != nil {
		return nil, err
	}
	removeFile = func() { _ = os.Remove(file.Name()) }
	_, err = fmt.Fprintf(file, redirectPage, html.EscapeString(link))
	if err = cmp.Or(err, file.Close()); err == nil {
		err = openBrowser(ctx, env, file.Name())
	}
	if err != nil {
		removeFile()
		return nil, err
	}
	return removeFile, nil
}

// openBrowser does not wait, because the program may be the browser itself, which outlives the command.
func openBrowser(ctx context.Context, env config.LookupEnv, file string) error {
	chosen, _ := env("BROWSER")
	browser := exec.CommandContext(context.WithoutCancel(ctx), cmp.Or(chosen, openers[runtime.GOOS], "xdg-open"), file) //nolint:gosec // the user's choice
	browser.Env = slices.DeleteFunc(browser.Environ(), func(v string) bool { return strings.HasPrefix(v, cmdutil.PasswordVariable+"=") })
	detach(browser)
	if err := browser.Start(); err != nil {
		return err
	}
	return browser.Process.Release()
}
