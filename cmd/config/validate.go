package config

import (
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
)

var (
	// A chassis name needs no escaping in a URI. auth.Grants builds its keys from the characters that are left.
	chassisPattern = regexp.MustCompile(`^[A-Za-z0-9._~$&+:=@-]{1,63}$`)
	labelPattern   = regexp.MustCompile(`^[a-z0-9-]{1,63}$`)
	networkPattern = regexp.MustCompile(`^([a-z0-9][a-z0-9-]*/)?[a-z0-9][a-z0-9.-]*$`)
	userPattern    = regexp.MustCompile(`^[A-Za-z0-9_-]{1,63}$`)
)

func (c *Config) validate() Problems {
	var p Problems
	c.Server.validate(&p)
	if c.SystemIDConvention != Legacy && c.SystemIDConvention != Enhanced {
		p.add("system_id_convention", "must be %s or %s, not %q", Legacy, Enhanced, c.SystemIDConvention)
	}
	c.validateChassis(&p)
	c.validateUsers(&p)
	c.KubeVirt.validate(&p)
	c.DataVolume.validate(&p)
	c.Events.Destinations.validate(&p, "events.destinations")
	c.Console.validate(&p)
	c.Metrics.validate(&p)
	return p
}

func (c *Console) validate(p *Problems) {
	if c.MaxConnections < 1 {
		p.add("console.max_connections", "must be at least 1, not %d", c.MaxConnections)
	}
	if c.MaxConnectionsPerUser < 1 {
		p.add("console.max_connections_per_user", "must be at least 1, not %d", c.MaxConnectionsPerUser)
	}
}

func (m *Metrics) validate(p *Problems) {
	if _, _, err := splitListen(m.Listen); err != nil {
		p.add("metrics.listen", "%s", err)
	}
	if m.Pprof == "" {
		return
	}
	host, _, err := splitListen(m.Pprof)
	if address, _ := netip.ParseAddr(host); err == nil && !address.IsLoopback() { // profiles can expose secrets
		err = fmt.Errorf("must be a loopback address with a port, not %q", m.Pprof)
	}
	if err != nil {
		p.add("metrics.pprof", "%s", err)
	}
}

func (s *Server) validate(p *Problems) {
	host := strings.Trim(s.Host, "[]")
	if _, err := netip.ParseAddr(host); err != nil && strings.ContainsAny(host, ":/ ") {
		p.add("server.host", "must be an address or a name without a port, not %q", s.Host)
	}
	if s.Port < 1 || s.Port > 65535 {
		p.add("server.port", "must be from 1 to 65535, not %d", s.Port)
	}
	s.TLS.validate(p)
	validateNetworks(p, "server.trusted_proxies", s.TrustedProxies)
}

func (t *TLS) validate(p *Problems) {
	if t.CertFile != "" && t.KeyFile == "" {
		p.add("server.tls.key_file", "is required with cert_file")
	}
	if t.KeyFile != "" && t.CertFile == "" {
		p.add("server.tls.cert_file", "is required with key_file")
	}
	if modes := []ClientAuth{ClientAuthRequired, ClientAuthOptional}; !slices.Contains(modes, t.ClientAuth) {
		p.add("server.tls.client_auth", "must be %s or %s, not %q", ClientAuthRequired, ClientAuthOptional, t.ClientAuth)
	}
	for i, host := range t.Hosts {
		if _, err := netip.ParseAddr(host); err != nil && len(validation.IsDNS1123Subdomain(strings.TrimPrefix(strings.ToLower(host), "*."))) > 0 {
			p.add(fmt.Sprintf("server.tls.hosts[%d]", i), "must be a DNS name or an IP address, not %q", host)
		}
	}
	if t.ClientCAFile != "" && !t.Enabled {
		p.add("server.tls.client_ca_file", "has no effect: server.tls.enabled is false")
	}
	t.validatePolicy(p)
}

// validatePolicy accepts the keys without TLS too, because the chart also passes them to the controller.
func (t *TLS) validatePolicy(p *Problems) {
	_, err := tlscert.ParsePolicy(t.MinVersion, t.CipherSuites)
	if errors.Is(err, tlscert.ErrVersion) {
		p.add("server.tls.min_version", "%s", err)
	} else if err != nil {
		p.add("server.tls.cipher_suites", "%s", err)
	}
}

// checkName reports whether a required name matches pattern, which rule describes. If not, it adds a problem.
func (p *Problems) checkName(path, name string, pattern *regexp.Regexp, rule string) bool {
	valid := pattern.MatchString(name)
	if name == "" {
		p.add(path, "is required")
	} else if !valid {
		p.add(path, "must be %s, not %q", rule, name)
	}
	return valid
}

func (c *Config) validateChassis(p *Problems) {
	const chassisRule = "1 to 63 letters, digits and characters of -._~$&+:=@"
	seen := map[string]bool{}
	for i := range c.Chassis {
		chassis, path := &c.Chassis[i], fmt.Sprintf("chassis[%d]", i)
		if p.checkName(path+".name", chassis.Name, chassisPattern, chassisRule) && seen[chassis.Name] {
			p.add(path+".name", "%q is used twice", chassis.Name)
		}
		seen[chassis.Name] = true
		p.checkName(path+".namespace", chassis.Namespace, labelPattern, "1 to 63 characters of a-z, 0-9 and -")
		chassis.DataVolume.validate(p, path+".datavolume")
		if slices.Contains(chassis.VMSelector.Names, "") {
			p.add(path+".vm_selector.names", "a name is empty")
		}
	}
}

func (c *Config) validateUsers(p *Problems) {
	if len(c.Authentication.Users) == 0 {
		p.add("authentication.users", "at least one is required")
	}
	known := map[string]bool{string(auth.AllChassis): true}
	for i := range c.Chassis {
		known[c.Chassis[i].Name] = true
	}
	for i, audience := range c.Authentication.Kubernetes.Audiences {
		if audience == "" {
			p.add(fmt.Sprintf("authentication.kubernetes.audiences[%d]", i), "must not be empty")
		}
	}
	seen := map[string]bool{}
	for i := range c.Authentication.Users {
		user, path := &c.Authentication.Users[i], fmt.Sprintf("authentication.users[%d]", i)
		if p.checkName(path+".username", user.Username, userPattern, "1 to 63 letters, digits, _ and -") && seen[user.Username] {
			p.add(path+".username", "%q is used twice", user.Username)
		}
		seen[user.Username] = true
		user.validate(p, path)
		for j, name := range user.Chassis {
			if !known[name] {
				p.add(fmt.Sprintf("%s.chassis[%d]", path, j), "unknown chassis %q", name)
			}
		}
	}
}

func (u *User) validate(p *Problems, path string) {
	if u.Password.File == "" {
		if _, err := u.Password.verifier(); err != nil {
			p.add(path+".password", "%s", err)
		}
	}
	if len(u.Chassis) == 0 {
		p.add(path+".chassis", `at least one is required; "*" grants all`)
	}
	if u.Role != "" && !u.Role.Valid() {
		p.add(path+".role", "must be %s, %s or %s, not %q", auth.Administrator, auth.Operator, auth.ReadOnly, u.Role)
	}
}

func (k *KubeVirt) validate(p *Problems) {
	if k.APIVersion != "v1" {
		p.add("kubevirt.api_version", "must be v1, not %q", k.APIVersion)
	}
	if k.Timeout < 1 || k.Timeout > 300 {
		p.add("kubevirt.timeout", "must be from 1 to 300 seconds, not %d", k.Timeout)
	}
}

func (v *DataVolume) validate(p *Problems) {
	v.validateSizes(p)
	validateImporterNetwork(p, "datavolume", v.ImporterNetwork)
	if _, err := v.maxSize(); err != nil {
		p.add("datavolume.max_size", "must be a quantity like 100Gi, not %q", v.MaxSize)
	}
	if modes := []string{"", "ReadWriteOnce", "ReadWriteMany", "ReadOnlyMany", "ReadWriteOncePod"}; !slices.Contains(modes, v.AccessMode) {
		p.add("datavolume.access_mode", "must be one of%s, not %q", strings.Join(modes, " "), v.AccessMode)
	}
	if modes := []string{"", "Block", "Filesystem"}; !slices.Contains(modes, v.VolumeMode) {
		p.add("datavolume.volume_mode", "must be one of%s, not %q", strings.Join(modes, " "), v.VolumeMode)
	}
	if v.ShareImports && v.AccessMode != "" && v.AccessMode != "ReadWriteMany" {
		p.add("datavolume.share_imports", "requires shared volumes: access_mode must be ReadWriteMany or empty, not %s", v.AccessMode)
	}
	if v.MaxImports < 0 {
		p.add("datavolume.max_imports", "must not be negative")
	}
	v.Sources.validate(p, "datavolume.sources")
	validateHostList(p, "datavolume.insecure_hosts", v.InsecureHosts)
	if v.VMUpdateTimeout <= 0 {
		p.add("datavolume.vm_update_timeout", "must be positive")
	}
	if v.ISODownloadTimeout <= 0 {
		p.add("datavolume.iso_download_timeout", "must be positive")
	}
}

func (v *DataVolume) validateSizes(p *Problems) {
	if size, err := kube.ParseQuantity(v.StorageSize); err != nil || size.Sign() <= 0 {
		p.add("datavolume.storage_size", "must be a quantity like 10Gi, not %q", v.StorageSize)
	}
	if size, err := kube.ParseQuantity(v.MinSize); err != nil || size.CmpInt64(1<<20) < 0 || size.CmpInt64(1<<40) > 0 {
		p.add("datavolume.min_size", "must be a quantity from 1Mi to 1Ti, not %q", v.MinSize)
	}
}

// warnOfMissingUnits finds sizes that are valid but too small for any image.
func (v *DataVolume) warnOfMissingUnits(warnings *Problems) {
	for _, key := range [][2]string{{"storage_size", v.StorageSize}, {"max_size", v.MaxSize}} {
		if size, err := kube.ParseQuantity(key[1]); err == nil && size.Sign() > 0 && size.CmpInt64(1<<20) < 0 {
			warnings.add("datavolume."+key[0], "%s is less than 1Mi; add a unit, as in 10Gi", key[1])
		}
	}
}

func (v *ChassisDataVolume) validate(p *Problems, path string) {
	validateObjectName(p, path+".storage_class", v.StorageClass)
	validateObjectName(p, path+".cert_config_map", v.CertConfigMap)
	validateImporterNetwork(p, path, v.Network)
}

func validateObjectName(p *Problems, path, name string) {
	if name != "" && len(validation.IsDNS1123Subdomain(name)) > 0 {
		p.add(path, "must be the name of a Kubernetes object, not %q", name)
	}
}

func validateImporterNetwork(p *Problems, path, network string) {
	if network != "" && !networkPattern.MatchString(network) {
		p.add(path+".importer_network", "must be a NetworkAttachmentDefinition, as name or namespace/name, not %q", network)
	}
}

func (s *Sources) validate(p *Problems, path string) {
	for i, scheme := range s.Schemes {
		if scheme != "http" && scheme != "https" {
			p.add(fmt.Sprintf("%s.schemes[%d]", path, i), "must be http or https, not %q", scheme)
		}
	}
	for i, host := range s.Hosts {
		if name := strings.TrimPrefix(host, "*."); name == "" || strings.ContainsAny(name, "*/ ") {
			p.add(fmt.Sprintf("%s.hosts[%d]", path, i), "must be a name, an address or *.name, not %q", host)
		}
	}
	validateNetworks(p, path+".networks", s.Networks)
}

func validateNetworks(p *Problems, path string, networks []string) {
	for i, network := range networks {
		if _, err := netip.ParsePrefix(network); err != nil {
			p.add(fmt.Sprintf("%s[%d]", path, i), "must be a network like 10.0.0.0/8, not %q", network)
		}
	}
}
