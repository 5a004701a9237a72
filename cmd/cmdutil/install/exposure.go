package install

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

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

// Exposure is how clients reach the server.
type Exposure struct {
	// Services select the server's pods.
	Services []corev1.Service
	Entries  []Entry
}

// Entry is a way in from outside the cluster.
type Entry struct {
	Kind, Name string
	// Host is empty if it is unknown. Port is empty for the scheme's default.
	Host, Port  string
	Termination Termination
	// TLSSecret holds the certificate of an Ingress that terminates TLS.
	TLSSecret string
}

func (e Entry) String() string { return e.Kind + " " + e.Name }

// LoadBalancer is the kind of an entry.
const LoadBalancer = "LoadBalancer Service"

// Termination is where TLS ends, in the words of a Route.
type Termination string

const (
	Passthrough Termination = "passthrough"
	Reencrypt   Termination = "reencrypt"
	Edge        Termination = "edge"
	// Plain is a Route without TLS, and Direct a Service.
	Plain  Termination = ""
	Direct Termination = "direct"
	// Proxied is an Ingress that terminates TLS. How it connects to the server depends on its controller.
	Proxied Termination = "proxied"
)

// ShowsServerCertificate reports whether clients have a TLS connection with the server itself.
func (e Entry) ShowsServerCertificate() bool {
	return e.Termination == Passthrough || e.Termination == Direct
}

// ReadExposure returns, together with an error, what it could read.
func (w *Workload) ReadExposure(ctx context.Context) (x Exposure, err error) {
	var services corev1.ServiceList
	var ingresses networkingv1.IngressList
	routes := unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "route.openshift.io/v1", "kind": "RouteList"}}
	err = parallel.Each([]client.ObjectList{&services, &ingresses, &routes}, func(_ int, list client.ObjectList) error {
		if err := w.reader.List(ctx, list, client.InNamespace(w.Namespace)); !isAbsent(err) {
			return err
		}
		return nil
	})
	x.Services = slices.DeleteFunc(services.Items, func(s corev1.Service) bool {
		return len(s.Spec.Selector) == 0 || !labels.SelectorFromSet(s.Spec.Selector).Matches(labels.Set(w.Spec.Template.Labels))
	})
	for i := range routes.Items {
		x.addRoute(&routes.Items[i])
	}
	for i := range ingresses.Items {
		x.addIngress(&ingresses.Items[i])
	}
	for i := range x.Services {
		x.addService(&x.Services[i])
	}
	return x, err
}

func (x *Exposure) hasService(name string) bool {
	return slices.ContainsFunc(x.Services, func(s corev1.Service) bool { return s.Name == name })
}

func (x *Exposure) addRoute(route *unstructured.Unstructured) {
	spec := func(fields ...string) string {
		text, _, _ := unstructured.NestedString(route.Object, append([]string{"spec"}, fields...)...)
		return text
	}
	if x.hasService(spec("to", "name")) {
		x.Entries = append(x.Entries, Entry{Kind: "Route", Name: route.GetName(), Host: spec("host"), Termination: Termination(spec("tls", "termination"))})
	}
}

func (x *Exposure) addIngress(ingress *networkingv1.Ingress) {
	toServer := func(p networkingv1.HTTPIngressPath) bool {
		return p.Backend.Service != nil && x.hasService(p.Backend.Service.Name)
	}
	for _, rule := range ingress.Spec.Rules {
		if rule.HTTP == nil || !slices.ContainsFunc(rule.HTTP.Paths, toServer) {
			continue
		}
		e := Entry{Kind: "Ingress", Name: ingress.Name, Host: rule.Host, Termination: terminationOf(ingress)}
		if i := slices.IndexFunc(ingress.Spec.TLS, func(t networkingv1.IngressTLS) bool { return slices.Contains(t.Hosts, rule.Host) }); i >= 0 && e.Termination != Passthrough {
			e.TLSSecret = ingress.Spec.TLS[i].SecretName
		}
		x.Entries = append(x.Entries, e)
	}
}

// terminationOf knows the passthrough annotations of ingress-nginx, HAProxy, Cilium and OpenShift.
func terminationOf(ingress *networkingv1.Ingress) Termination {
	for key, value := range ingress.Annotations {
		if strings.HasSuffix(key, "-passthrough") && (value == "true" || value == "enabled") || key == "route.openshift.io/termination" && value == string(Passthrough) {
			return Passthrough
		}
	}
	return Proxied
}

func (x *Exposure) addService(s *corev1.Service) {
	switch s.Spec.Type {
	case corev1.ServiceTypeNodePort:
		x.Entries = append(x.Entries, Entry{Kind: "NodePort Service", Name: s.Name, Port: strconv.Itoa(int(s.Spec.Ports[0].NodePort)), Termination: Direct})
	case corev1.ServiceTypeLoadBalancer:
		e := Entry{Kind: LoadBalancer, Name: s.Name, Port: strconv.Itoa(int(s.Spec.Ports[0].Port)), Termination: Direct}
		if len(s.Status.LoadBalancer.Ingress) == 0 {
			x.Entries = append(x.Entries, e)
		}
		for _, address := range s.Status.LoadBalancer.Ingress {
			e.Host = cmp.Or(address.IP, address.Hostname)
			x.Entries = append(x.Entries, e)
		}
	}
}

// URL has the placeholder HOST if the host is unknown.
func (e Entry) URL(serverTLS bool) string {
	scheme, host := "https://", cmp.Or(e.Host, "HOST")
	if e.Termination == Plain || e.Termination == Direct && !serverTLS {
		scheme = "http://"
	}
	if e.Port != "" {
		host = net.JoinHostPort(host, e.Port)
	}
	return scheme + host
}
