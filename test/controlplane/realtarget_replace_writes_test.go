package controlplane

import (
	"bytes"
	"encoding/pem"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// writeInterceptor sees each write of a command to the two clusters, to etcd's membership and to the BMC server. It can kill the
// command just before a write that it has not seen yet, and in a later run just after that write, before the response.
type writeInterceptor struct {
	// log has a line for each write that has succeeded, and killLog for each kill.
	log, killLog harness.Log

	mutex  sync.Mutex
	victim *harness.Process
	// kills counts by write: 1 after the kill before it, and 2 after the kill that follows it.
	kills map[writeKey]int
	// spares, if set, can call off a kill after a write.
	spares func() bool
}

// writeKey identifies a write. It has no details that change from one attempt to the next.
type writeKey struct{ request, body string }

var (
	changingDetails = regexp.MustCompile(`"resourceVersion":"\d+"|\d{4}-\d\d-\d\dT[\d:.]+Z`)
	storesNothing   = regexp.MustCompile(`reviews$|/exec$|/Sessions\b`)
	// A deletion has its options in the body, as JSON or as protobuf. So has a Redfish action.
	dryRunOption = regexp.MustCompile(`"dryRun":\["All"\]|\x2a\x03All|"DryRun":true`)
)

// startVictim holds all writes back until it knows the process to kill.
func (i *writeInterceptor) startVictim(start func() *harness.Process) *harness.Process {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	if i.kills == nil {
		i.kills = map[writeKey]int{}
	}
	i.victim = start()
	return i.victim
}

// intercept calls perform, unless it kills the command first.
func (i *writeInterceptor) intercept(w writeKey, perform func() (succeeded bool)) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	isArmed := i.victim != nil && !i.victim.HasExited()
	if isArmed && i.kills[w] == 0 {
		i.kill("before", w)
		return
	}
	if !perform() {
		return
	}
	_, _ = fmt.Fprintln(&i.log, w.request)
	isSpared := i.spares != nil && i.spares()
	if isArmed && i.kills[w] == 1 && !isSpared {
		i.kill("after", w)
	}
}

func (i *writeInterceptor) kill(when string, w writeKey) {
	i.kills[w]++
	_, _ = fmt.Fprintln(&i.killLog, "killed", when, w.request)
	i.victim.Kill()
}

// killedAround returns the requests before and after which the command was killed.
func (i *writeInterceptor) killedAround() (requests []string) {
	i.mutex.Lock()
	defer i.mutex.Unlock()
	for w, kills := range i.kills {
		if kills == 2 {
			requests = append(requests, w.request)
		}
	}
	return requests
}

// interceptExec takes every command for a write, except the two that are known to read.
func (i *writeInterceptor) interceptExec(command []string, run func() error) (err error) {
	words := slices.DeleteFunc(slices.Clone(command), func(word string) bool { return strings.HasPrefix(word, "--") })
	request := strings.Join(words, " ")
	if request == "etcdctl member list" || request == "etcdctl endpoint health" {
		return run()
	}
	i.intercept(writeKey{request: request}, func() bool {
		err = run()
		return err == nil
	})
	return err
}

func (i *writeInterceptor) proxy(t testing.TB, server *rest.Config) http.Handler {
	proxy := harness.APIProxy(t, server)
	// The command must see a broken connection as it would without the proxy.
	proxy.ErrorHandler = func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) }
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
		isDryRun := r.URL.Query().Has("dryRun") || dryRunOption.Match(body)
		if r.Method == http.MethodGet || isDryRun || storesNothing.MatchString(r.URL.Path) {
			proxy.ServeHTTP(w, r)
			return
		}
		held := httptest.NewRecorder()
		i.intercept(writeKey{r.Method + " " + r.URL.Path, changingDetails.ReplaceAllString(string(body), "")}, func() bool {
			proxy.ServeHTTP(held, r)
			return held.Code < http.StatusMultipleChoices
		})
		maps.Copy(w.Header(), held.Header())
		w.WriteHeader(held.Code)
		_, _ = held.Body.WriteTo(w)
	})
}

// proxyKubeconfig returns the path of a kubeconfig that leads through the interceptor.
func (i *writeInterceptor) proxyKubeconfig(t testing.TB, kubeconfig string) string {
	t.Helper()
	config, err := harness.ReadKubeconfig(kubeconfig)
	require.NoError(t, err)
	config.NextProtos = []string{"http/1.1"} // for the upgrade of an exec
	server := i.serve(t, config)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	return harness.KubeconfigFile(t, &rest.Config{Host: server.URL, BearerToken: config.BearerToken, TLSClientConfig: rest.TLSClientConfig{CAData: ca}})
}

// proxyBMC returns a URL that leads through the interceptor.
func (i *writeInterceptor) proxyBMC(t testing.TB, url string) string {
	t.Helper()
	return i.serve(t, &rest.Config{Host: url, TLSClientConfig: rest.TLSClientConfig{Insecure: true}}).URL
}

func (i *writeInterceptor) serve(t testing.TB, upstream *rest.Config) *httptest.Server {
	server := harness.NewServer(t, i.proxy(t, upstream))
	server.StartTLS()
	return server
}
