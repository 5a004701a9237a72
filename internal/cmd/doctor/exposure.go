package doctor

import (
	"cmp"
	"context"
	"net"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// exposure is how clients reach the server.
type exposure struct {
	// services select the server's pods.
	services []corev1.Service
	entries  []entry
}

// entry is a way in from outside the cluster.
type entry struct {
	kind, name string
	// host is empty if it is unknown. port is empty for the scheme's default.
	host, port  string
	termination termination
	// tlsSecret holds the certificate of an Ingress that terminates TLS.
	tlsSecret string
}

func (e entry) String() string { return e.kind + " " + e.name }

const loadBalancer = "LoadBalancer Service"

// termination is where TLS ends, in the words of a Route.
type termination string

const (
	passthrough termination = "passthrough"
	reencrypt   termination = "reencrypt"
	edge        termination = "edge"
	// plain is a Route without TLS, and direct a Service.
	plain  termination = ""
	direct termination = "direct"
	// proxied is an Ingress that terminates TLS. How it connects to the server depends on its controller.
	proxied termination = "proxied"
)

// showsServerCertificate reports whether clients have a TLS connection with the server itself.
func (e entry) showsServerCertificate() bool {
	return e.termination == passthrough || e.termination == direct
}

func (in *installation) readExposure(ctx context.Context) (x exposure, err error) {
	var services corev1.ServiceList
	var ingresses networkingv1.IngressList
	routes := unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "route.openshift.io/v1", "kind": "RouteList"}}
	for _, list := range []client.ObjectList{&services, &ingresses, &routes} {
		if err := in.client.List(ctx, list, client.InNamespace(in.namespace)); err != nil && !isAbsent(err) {
			return x, err
		}
	}
	x.services = slices.DeleteFunc(services.Items, func(s corev1.Service) bool {
		return len(s.Spec.Selector) == 0 || !labels.SelectorFromSet(s.Spec.Selector).Matches(labels.Set(in.server.Spec.Template.Labels))
	})
	for i := range routes.Items {
		x.addRoute(&routes.Items[i])
	}
	for i := range ingresses.Items {
		x.addIngress(&ingresses.Items[i])
	}
	for i := range x.services {
		x.addService(&x.services[i])
	}
	return x, nil
}

func (x *exposure) hasService(name string) bool {
	return slices.ContainsFunc(x.services, func(s corev1.Service) bool { return s.Name == name })
}

func (x *exposure) addRoute(route *unstructured.Unstructured) {
	spec := func(fields ...string) string {
		text, _, _ := unstructured.NestedString(route.Object, append([]string{"spec"}, fields...)...)
		return text
	}
	if x.hasService(spec("to", "name")) {
		x.entries = append(x.entries, entry{kind: "Route", name: route.GetName(), host: spec("host"), termination: termination(spec("tls", "termination"))})
	}
}

func (x *exposure) addIngress(ingress *networkingv1.Ingress) {
	toServer := func(p networkingv1.HTTPIngressPath) bool {
		return p.Backend.Service != nil && x.hasService(p.Backend.Service.Name)
	}
	for _, rule := range ingress.Spec.Rules {
		if rule.HTTP == nil || !slices.ContainsFunc(rule.HTTP.Paths, toServer) {
			continue
		}
		e := entry{kind: "Ingress", name: ingress.Name, host: rule.Host, termination: terminationOf(ingress)}
		if i := slices.IndexFunc(ingress.Spec.TLS, func(t networkingv1.IngressTLS) bool { return slices.Contains(t.Hosts, rule.Host) }); i >= 0 && e.termination != passthrough {
			e.tlsSecret = ingress.Spec.TLS[i].SecretName
		}
		x.entries = append(x.entries, e)
	}
}

// terminationOf knows the passthrough annotations of ingress-nginx, HAProxy, Cilium and OpenShift.
func terminationOf(ingress *networkingv1.Ingress) termination {
	for key, value := range ingress.Annotations {
		if strings.HasSuffix(key, "-passthrough") && (value == "true" || value == "enabled") || key == "route.openshift.io/termination" && value == string(passthrough) {
			return passthrough
		}
	}
	return proxied
}

func (x *exposure) addService(s *corev1.Service) {
	switch s.Spec.Type {
	case corev1.ServiceTypeNodePort:
		x.entries = append(x.entries, entry{kind: "NodePort Service", name: s.Name, port: strconv.Itoa(int(s.Spec.Ports[0].NodePort)), termination: direct})
	case corev1.ServiceTypeLoadBalancer:
		e := entry{kind: loadBalancer, name: s.Name, port: strconv.Itoa(int(s.Spec.Ports[0].Port)), termination: direct}
		if len(s.Status.LoadBalancer.Ingress) == 0 {
			x.entries = append(x.entries, e)
		}
		for _, address := range s.Status.LoadBalancer.Ingress {
			e.host = cmp.Or(address.IP, address.Hostname)
			x.entries = append(x.entries, e)
		}
	}
}

func (in *installation) checkExposure(context.Context) (r report) {
	if len(in.exposure.services) == 0 {
		return report{failed.Because("No Service selects the server's pods.").WithFix("run helm upgrade, or apply manifests/base/server/service.yaml")}
	}
	for _, e := range in.exposure.entries {
		r = append(r, e.check(in.config.Server.TLS.Enabled))
	}
	return orPassed(r, "No Route, Ingress, LoadBalancer or NodePort exposes the server outside the cluster.")
}

func (e entry) check(serverTLS bool) result {
	switch t := e.termination; {
	case serverTLS && (t == edge || t == plain):
		return failed.Because("%s sends plain HTTP to the server, which expects TLS.", e).WithFix("set its spec.tls.termination to passthrough")
	case !serverTLS && (t == passthrough || t == reencrypt):
		return failed.Because("%s sends TLS to the server, which expects plain HTTP.", e).WithFix("set server.tls.enabled to true, and restart the server")
	case !serverTLS && (t == direct || t == plain):
		return warning.Because("%s carries passwords without TLS.", e).WithFix("set server.tls.enabled to true and restart the server, or terminate TLS at a Route or Ingress")
	case e.kind == loadBalancer && e.host == "":
		return warning.Because("%s has no address.", e).WithFix("install a load balancer such as MetalLB, or use a Route, Ingress or NodePort")
	}
	return passed.Because("%s exposes the server at %s.", e, e.url(serverTLS))
}

// url has the placeholder HOST if the host is unknown.
func (e entry) url(serverTLS bool) string {
	scheme, host := "https://", cmp.Or(e.host, "HOST")
	if e.termination == plain || e.termination == direct && !serverTLS {
		scheme = "http://"
	}
	if e.port != "" {
		host = net.JoinHostPort(host, e.port)
	}
	return scheme + host
}
