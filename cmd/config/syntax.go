package config

import (
	"fmt"
	"maps"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// syntax completes the sentence `"VALUE" ...` with why the value cannot work, or returns "".
type syntax func(value string) string

// warnOfUnusableValues finds values of a valid configuration that cannot name anything. They are not errors, because the
// rest of such a file works, and an upgrade must not stop a server that ran with it.
func (c *Config) warnOfUnusableValues(w *Problems) {
	c.Server.warnOfUnusableValues(w)
	for i := range c.Chassis {
		c.Chassis[i].warnOfUnusableValues(w, fmt.Sprintf("chassis[%d]", i))
	}
	for i, user := range c.Authentication.Users {
		path := fmt.Sprintf("authentication.users[%d]", i)
		w.checkValue(path+".username", user.Username, anyText)
		w.checkValue(path+".password.file", user.Password.File, filePath)
	}
	w.checkList("authentication.kubernetes.audiences", c.Authentication.Kubernetes.Audiences, anyText)
	w.checkValue("datavolume.storage_class", c.DataVolume.StorageClass, objectName("StorageClass"))
	w.checkValue("datavolume.cert_config_map", c.DataVolume.CertConfigMap, objectName("ConfigMap"))
	w.checkValue("datavolume.importer_network", c.DataVolume.ImporterNetwork, networkAttachment)
	w.checkValue("datavolume.importer_image", c.DataVolume.ImporterImage, imageReference)
	c.DataVolume.Sources.warnOfUnusableValues(w, "datavolume.sources")
	c.Events.Destinations.warnOfUnusableValues(w, "events.destinations")
	c.warnOfUnusableMetricsAddress(w)
}

func (s *Server) warnOfUnusableValues(w *Problems) {
	w.checkValue("server.host", s.Host, listenHost)
	w.checkValue("server.tls.cert_file", s.TLS.CertFile, filePath)
	w.checkValue("server.tls.key_file", s.TLS.KeyFile, filePath)
	w.checkValue("server.tls.client_ca_file", s.TLS.ClientCAFile, filePath)
	w.checkList("server.trusted_proxies", s.TrustedProxies, cidr)
}

func (c *Chassis) warnOfUnusableValues(w *Problems, path string) {
	w.checkValue(path+".namespace", c.Namespace, namespaceName)
	w.checkValue(path+".description", c.Description, anyText)
	w.checkValue(path+".datavolume.importer_network", c.DataVolume.Network, networkAttachment)
	w.checkList(path+".vm_selector.names", c.VMSelector.Names, objectName("VM"))
	for _, key := range slices.Sorted(maps.Keys(c.VMSelector.Labels)) {
		keyPath := path + ".vm_selector.labels." + key
		w.checkValue(keyPath, key, labelKey)
		w.checkValue(keyPath, c.VMSelector.Labels[key], labelValue)
	}
}

func (s *Sources) warnOfUnusableValues(w *Problems, path string) {
	w.checkList(path+".networks", s.Networks, cidr)
	policy := s.policy(path)
	policy.Schemes = nil // only the host is in question
	w.checkList(path+".hosts", s.Hosts, func(host string) string {
		if isAddress(host) {
			host = urlHost(host)
		} else if !hostNamePattern.MatchString(strings.TrimPrefix(host, "*.")) {
			return "is not a host and matches no URL; write one name, address or *.name, without a port or brackets"
		}
		if err := policy.Check("http://" + strings.Replace(host, "*", "a", 1)); err != nil {
			return "is never allowed: " + err.Error()
		}
		return ""
	})
}

func (c *Config) warnOfUnusableMetricsAddress(w *Problems) {
	host, port, _ := splitListen(c.Metrics.Listen)
	w.checkValue("metrics.listen", host, listenHost)
	overlaps := host == c.Server.Host || isWildcard(host) || isWildcard(c.Server.Host)
	if port != 0 && port == c.Server.Port && overlaps {
		w.add("metrics.listen", "uses port %d, like server.port; change one of them", port)
	}
}

// checkValue quotes the value, so it is not for secrets. It skips an empty one.
func (p *Problems) checkValue(path, value string, check syntax) {
	if value == "" {
		return
	}
	fault := check(value)
	if text.IsPlaceholder(value) {
		fault = "looks like a placeholder or an unexpanded variable, and is used as it is"
	}
	if fault != "" {
		p.add(path, "%.100q %s", value, fault)
	}
}

func (p *Problems) checkList(path string, values []string, check syntax) {
	for i, value := range values {
		p.checkValue(fmt.Sprintf("%s[%d]", path, i), value, check)
	}
}

// kubernetesSyntax adapts a function of the package validation, whose own messages quote regular expressions.
func kubernetesSyntax(validate func(string) []string, fault string) syntax {
	return func(value string) string {
		if len(validate(value)) > 0 {
			return fault
		}
		return ""
	}
}

var (
	namespaceName = kubernetesSyntax(validation.IsDNS1123Label, "is not a namespace, which starts and ends with a letter or digit")
	labelKey      = kubernetesSyntax(validation.IsQualifiedName, "is not a label key, so no VM matches; write each label as KEY: VALUE")
	labelValue    = kubernetesSyntax(validation.IsValidLabelValue, "is not a label value, so no VM matches; use up to 63 letters, digits, -, _ and .")
)

func objectName(kind string) syntax {
	return kubernetesSyntax(validation.IsDNS1123Subdomain, "is not a "+kind+" name; write one exact name of a-z, 0-9, hyphens and dots")
}

func anyText(string) string { return "" }

func filePath(path string) string {
	if strings.HasPrefix(path, "~/") {
		return "is a relative path, because the server does not expand ~"
	}
	return ""
}

func networkAttachment(reference string) string {
	namespace, name, qualified := strings.Cut(reference, "/")
	if !qualified {
		namespace, name = "default", reference
	}
	if len(validation.IsDNS1123Label(namespace)) > 0 || len(validation.IsDNS1123Subdomain(name)) > 0 {
		return "is not a NetworkAttachmentDefinition; write NAME or NAMESPACE/NAME"
	}
	return ""
}

// imagePattern is a registry with an optional port, a repository in lower case, a tag and a digest. Only the repository
// is required.
var imagePattern = regexp.MustCompile(`^(([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:\d+)?/)?` +
	`[a-z0-9]+(([./]|_{1,2}|-+)[a-z0-9]+)*(:\w[\w.-]{0,127})?(@[a-z0-9]+:[0-9a-f]{32,})?$`)

func imageReference(image string) string {
	if !imagePattern.MatchString(image) {
		return "is not an image reference like registry.example.com/kubevirt-redfish:TAG"
	}
	return ""
}

// cidr finds networks of IPv4-mapped addresses, which contain no address because those are unmapped before the comparison.
func cidr(network string) string {
	if prefix, err := netip.ParsePrefix(network); err == nil && prefix.Addr().Is4In6() {
		return "matches no address; write it in IPv4 notation"
	}
	return ""
}

// hostNamePattern admits underscores and letters outside ASCII, as resolvers and URLs do.
var hostNamePattern = regexp.MustCompile(`^[\pL\pN_-]+(\.[\pL\pN_-]+)*\.?$`)

func listenHost(host string) string {
	isName := hostNamePattern.MatchString(host) && strings.Trim(host, "0123456789.") != ""
	if !isName && !isAddress(strings.Trim(host, "[]")) {
		return "is not an IP address or a host name; 0.0.0.0 listens on all addresses"
	}
	return ""
}

func isAddress(host string) bool {
	_, err := netip.ParseAddr(host)
	return err == nil
}

func isWildcard(host string) bool {
	address, _ := netip.ParseAddr(strings.Trim(host, "[]"))
	return host == "" || address.IsUnspecified()
}

// urlHost returns an IP address as a URL contains it.
func urlHost(address string) string {
	if strings.Contains(address, ":") {
		return "[" + strings.Replace(address, "%", "%25", 1) + "]"
	}
	return address
}
