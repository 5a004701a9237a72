package neighbours

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	// ingressHost is the manual's. isolate.sh resolves it to loopback.
	ingressHost = "redfish.example.com"
	ingressURL  = "https://" + ingressHost
)

func TestTraefikServesTheIngressWithTheManualsRecipe(t *testing.T) {
	c := newCluster(t)
	recipe := c.between(c.read("docs/guides/expose.md"), "\n### Traefik\n", "\n## ")
	c.startTraefik()
	values := examplevalues.Read(t).Follow(t, recipe).Off(t, "namespaces").
		Replace(t, "type: Route", "type: Ingress").Replace(t, "ingressClassName: nginx", "ingressClassName: traefik")
	b := c.install("ingress", string(values))
	c.shell.Run(c, "bash", "-euo", "pipefail", "-c", c.between(recipe, "```sh\n", "```"))
	c.apply("ingress", c.tutorialVM("node-1"))

	const system = "ingress.node-1"
	b.client.URL = ingressURL
	b.waitFor(system, "{.PowerState}", "On")

	// Clients that have pinned the server's certificate must get it from Traefik too.
	pinned := &tls.Config{RootCAs: x509.NewCertPool()}
	require.True(t, pinned.RootCAs.AppendCertsFromPEM(c.secret(product, product+"-tls")["tls.crt"]))
	c.waitForCertificate(pinned)
	b.requireConsole(system, pinned)

	events := b.streamEvents(pinned)
	b.send(http.MethodPost, system+reset, `{"ResetType": "ForceOff"}`)
	for !strings.Contains(events.Text(), system) {
		require.True(t, events.Scan(), "the stream ended without an event: %v", events.Err())
	}
	b.waitFor(system, "{.PowerState}", "Off")
}

func TestTraefikServesTheIngressWithAPlainBackend(t *testing.T) {
	c := newCluster(t)
	c.startTraefik()
	b := c.install("plain", "{expose: {type: Ingress, host: "+ingressHost+", ingressClassName: traefik}, config: {server: {tls: {enabled: false}}}}")
	c.apply("plain", c.tutorialVM("node-1"))
	b.client.URL = ingressURL
	b.waitFor("plain.node-1", "{.PowerState}", "On")
}

// traefikKinds must all exist before Traefik reads any. Its package has no CRDs, so these have no schema.
var traefikKinds = []string{
	"IngressRoute", "IngressRouteTCP", "IngressRouteUDP", "Middleware", "MiddlewareTCP",
	"ServersTransport", "ServersTransportTCP", "TLSOption", "TLSStore", "TraefikService",
}

const traefikCRD = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: %[2]ss.traefik.io}
spec:
  group: traefik.io
  scope: Namespaced
  names: {kind: %[1]s, plural: %[2]ss}
  versions:
    - {name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`

func (c *cluster) startTraefik() {
	c.Helper()
	var crds strings.Builder
	for _, kind := range traefikKinds {
		fmt.Fprintf(&crds, traefikCRD, kind, strings.ToLower(kind))
	}
	c.applyCRDs(harness.File(c, crds.String()))
	c.apply("default", `
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: traefik}
spec: {controller: traefik.io/ingress-controller}`)
	// Traefik dials the addresses of the lab's pods. This makes them local to the tests' network namespace.
	c.shell.Run(c, "ip", "route", "replace", "local", "10.244.0.0/16", "dev", "lo")
	c.start(nil, "traefik", "--providers.kubernetesingress", "--providers.kubernetescrd", "--global.checknewversion=false",
		"--entrypoints.websecure.address=127.0.0.1:443", "--entrypoints.websecure.http.tls")
}

// waitForCertificate allows for Traefik's throttling, which can delay an Ingress's certificate by seconds after its route works.
func (c *cluster) waitForCertificate(config *tls.Config) {
	c.Helper()
	var err error
	harness.Eventually(c, func() bool {
		var connection net.Conn
		connection, err = (&tls.Dialer{Config: config}).DialContext(c.Context(), "tcp", ingressHost+":443")
		return err == nil && connection.Close() == nil
	}, "Traefik serves the server's certificate: %s", lazy(func() string { return fmt.Sprint(err) }))
}

// browser returns the client with an Origin, which the server compares with the Host that it receives.
func (b *bmc) browser() harness.Client { return b.client.With(http.Header{"Origin": {ingressURL}}) }

// link returns a URI from the resource at path, which is relative to the Redfish root.
func (b *bmc) link(path, template string) string {
	b.c.Helper()
	return b.c.evaluate([]byte(b.client.Get(b.c, "/redfish/v1"+path).Text), template)
}

func (b *bmc) requireConsole(system string, config *tls.Config) {
	b.c.Helper()
	uri := b.link("/Systems/"+system, "{.Oem.KubeVirt.GraphicalConsoleURI}")
	dialer := websocket.Dialer{TLSClientConfig: config, HandshakeTimeout: harness.Timeout}
	console, response, err := dialer.DialContext(b.c.Context(), "wss://"+ingressHost+uri, b.browser().Header)
	require.NoError(b.c, err)
	defer func() { _ = console.Close() }()
	require.NoError(b.c, response.Body.Close())
	require.NoError(b.c, console.SetReadDeadline(time.Now().Add(harness.Timeout)))
	_, greeting, err := console.ReadMessage()
	require.NoError(b.c, err)
	require.Contains(b.c, string(greeting), "RFB ")
}

func (b *bmc) streamEvents(config *tls.Config) *bufio.Scanner {
	b.c.Helper()
	client := b.browser().With(http.Header{"Accept": {"text/event-stream"}})
	client.HTTP = &http.Client{Transport: &http.Transport{TLSClientConfig: config}, Timeout: harness.Timeout}
	response, err := client.Open(b.c.Context(), "GET "+b.link("/EventService", "{.ServerSentEventUri}"), nil)
	require.NoError(b.c, err)
	b.c.Cleanup(func() { _ = response.Body.Close() })
	require.Equal(b.c, http.StatusOK, response.StatusCode)
	return bufio.NewScanner(response.Body)
}
