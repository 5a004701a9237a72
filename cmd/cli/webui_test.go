package cli

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// uiRun is the command ui, once it has printed its link.
type uiRun struct {
	*consoleRun
	proxy      e2e.Client
	link, code string
}

func startUI(t *testing.T, v variables, line string) uiRun {
	r := startLine(t, v.withoutCluster(errConnected), line)
	r.out.waitFor(t, "/login/#")
	link := regexp.MustCompile(`(http://[\d.:]+)/login/#(\w+)`).FindStringSubmatch(r.out.String())
	return uiRun{consoleRun: r, proxy: e2e.Client{URL: link[1], HTTP: http.DefaultClient}, link: link[0], code: link[2]}
}

func (r uiRun) send(t *testing.T, header http.Header, request string, body any) e2e.Response {
	response, err := r.proxy.Send(t.Context(), header, request, body)
	require.NoError(t, err)
	require.Less(t, response.Status, http.StatusMultipleChoices, response.Text)
	return response
}

// openLink returns the header and the path of the link's session.
func (r uiRun) openLink(t *testing.T) (http.Header, string) {
	session := r.send(t, http.Header{"X-Login-Code": {r.code}}, "POST /login/", nil).Body["session"].(map[string]any)
	return http.Header{"X-Auth-Token": {session["token"].(string)}}, session["uri"].(string)
}

func (r uiRun) logIn(t *testing.T, user, password string) http.Header {
	response := r.send(t, http.Header{}, "POST "+sessions, map[string]string{"UserName": user, "Password": password})
	return http.Header{"X-Auth-Token": {response.Header.Get("X-Auth-Token")}}
}

func TestUIKeepsItsLinkOutOfTheBrowsersArguments(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the browser is a shell script")
	}
	p, _ := startServer(t)
	v := variablesFor(p.URL)
	v["BROWSER"] = filepath.Join(t.TempDir(), "browser")
	require.NoError(t, os.WriteFile(v["BROWSER"], []byte("#!/bin/sh\necho \"$@\" > \"$0.next\"; mv \"$0.next\" \"$0.args\"\n"), 0o700))
	r := startUI(t, v, "ui")
	var arguments []byte
	poll.Until(t, func() bool {
		arguments, _ = os.ReadFile(v["BROWSER"] + ".args")
		return arguments != nil
	}, poll.Timeout, time.Millisecond)
	require.NotContains(t, string(arguments), r.code)

	file := strings.TrimSpace(string(arguments))
	info, err := os.Stat(file)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode())
	page, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(page), r.link)

	r.interrupt()
	require.Equal(t, cmdutil.ExitOK, r.exitCode())
	require.NoFileExists(t, file)
}

func TestUIEndsEverySessionThatWasOpenedThroughIt(t *testing.T) {
	t.Parallel()
	const accounts, first, second = "/redfish/v1/AccountService/Accounts", "the first password", "the second password"
	for name, use := range map[string]func(*testing.T, uiRun){
		"link unused": func(*testing.T, uiRun) {},
		"logged out and in again": func(t *testing.T, r uiRun) {
			header, path := r.openLink(t)
			r.send(t, header, "DELETE "+path, nil)
			r.logIn(t, "carol", first)
		},
		"password changed": func(t *testing.T, r uiRun) {
			header, _ := r.openLink(t)
			r.send(t, header, "PATCH "+accounts+"/carol", map[string]string{"Password": second})
			r.logIn(t, "carol", second)
		},
		"other users": func(t *testing.T, r uiRun) {
			r.logIn(t, string(e2e.Operator), e2e.Password)
			r.logIn(t, string(e2e.Admin), e2e.Password)
		},
	} {
		t.Run(name, func(t *testing.T) {
			p, _ := e2e.Odd(t, func(c *e2e.Config) { c.Namespace = "cp1" })
			created := p.Do(t, e2e.Admin, http.MethodPost, accounts, map[string]string{"UserName": "carol", "Password": first, "RoleId": "Operator"})
			require.Equal(t, http.StatusCreated, created.Status, created.Text)
			v := variablesFor(p.URL)
			v[cmdutil.UsernameVariable], v[cmdutil.PasswordVariable] = "carol", first
			r := startUI(t, v, "ui --no-browser")
			use(t, r)
			elsewhere := p.Do(t, e2e.Admin, http.MethodPost, sessions, map[string]string{"UserName": string(e2e.Admin), "Password": e2e.Password})

			r.interrupt()
			require.Equal(t, cmdutil.ExitOK, r.exitCode(), r.out.String())
			require.NotContains(t, r.out.String(), "failed")
			require.Equal(t, []any{map[string]any{"@odata.id": elsewhere.Header.Get("Location")}}, p.Get(t, e2e.Admin, sessions)["Members"])
		})
	}
}

func TestUIFailsIfItCannotLogOut(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	r := startUI(t, variablesFor(s.secure.URL), "ui --no-browser")
	s.secure.Close()
	r.interrupt()
	require.Equal(t, cmdutil.ExitFailure, r.exitCode())
	require.Contains(t, r.out.String(), "failed to log out, so these sessions may last until they time out: 1: ")
}
