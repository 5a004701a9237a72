package config

import (
	"fmt"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// checkEmptyValues handles keys that are in the file but empty or null, as an unset template variable or a removed last
// entry leaves them. Where the default would widen access, the value gets its narrowest meaning, or at least a warning.
func (d *decoder) checkEmptyValues(c *Config) {
	if len(d.problems) > 0 {
		return // a value that failed to decode would look empty
	}
	for i := range c.Chassis {
		d.checkSelector(&c.Chassis[i].VMSelector, fmt.Sprintf("chassis[%d].vm_selector", i))
	}
	for i := range c.Authentication.Users {
		d.checkRole(&c.Authentication.Users[i], fmt.Sprintf("authentication.users[%d].role", i))
	}
	if path := "authentication.rate_limiting"; d.has(path) {
		d.warnings.append(Problem{Path: path, Text: "has no effect; the server's own lockout always applies", HasNoSecret: true})
	}
	d.checkSources(&c.DataVolume.Sources, "datavolume.sources")
	d.checkSources(&c.Events.Destinations, "events.destinations")
	if k := &c.Authentication.Kubernetes; k.Enabled && len(k.Audiences) == 0 {
		d.warnEmpty("authentication.kubernetes.audiences", "tokens for the Kubernetes API are accepted")
	}
	if c.DataVolume.MaxSize == "" {
		d.warnEmpty("datavolume.max_size", "images of any size are allowed")
	}
	const clientCA = "server.tls.client_ca_file"
	if tls := &c.Server.TLS; tls.ClientCAFile == "" && (d.has(clientCA) || d.has("server.tls.client_auth") && tls.ClientAuth == ClientAuthRequired) {
		d.warnings.add(clientCA, "is not set, so clients need no certificate")
	}
}

// checkRole also warns of an omitted role where it matters. For named chassis, an Administrator can do no more than an Operator.
func (d *decoder) checkRole(u *User, path string) {
	if u.Role != "" {
		return
	}
	if d.has(path) {
		u.Role = auth.ReadOnly
		d.warnEmpty(path, "the user is ReadOnly")
		return
	}
	if slices.Contains(u.Chassis, string(auth.AllChassis)) {
		text := fmt.Sprintf("is not set, so the user %s is an Operator and cannot manage the server; set it to Administrator or Operator", u.Username)
		d.warnings.append(Problem{Path: path, Text: text, HasNoSecret: true})
	}
}

func (d *decoder) checkSelector(s *VMSelector, path string) {
	const all = "the chassis has every VM of the namespace"
	names, labels := path+".names", path+".labels"
	switch {
	case len(s.Names) > 0 && len(s.Labels) > 0:
	case len(s.Names) > 0:
		d.warnEmpty(labels, "only the names select VMs")
	case len(s.Labels) > 0:
		d.warnEmpty(names, "only the labels select VMs")
	case d.has(names):
		s.none = true
		d.warnEmpty(names, "the chassis has no VMs")
	case d.has(labels):
		d.warnEmpty(labels, all)
	default:
		d.warnEmpty(path, all)
	}
}

func (d *decoder) checkSources(s *Sources, path string) {
	if len(s.Hosts) > 0 || len(s.Networks) > 0 {
		if len(s.Schemes) == 0 {
			d.warnEmpty(path+".schemes", "both http and https are allowed")
		}
		return
	}
	lists := []string{path + ".hosts", path + ".networks"}
	if len(s.Schemes) == 0 {
		lists = append(lists, path+".schemes")
	}
	for _, list := range lists {
		s.none = s.none || d.has(list)
		d.warnEmpty(list, "no server is allowed")
	}
	if !s.none && len(s.Schemes) == 0 {
		d.warnEmpty(path, "any server without a restricted address is allowed")
	}
}

// has reports whether the file has the key.
func (d *decoder) has(path string) bool { return d.lines[path] > 0 }

// warnEmpty warns of a key without a value, unless the file omits it.
func (d *decoder) warnEmpty(path, consequence string) {
	if d.has(path) {
		d.warnings.add(path, "is empty, so %s", consequence)
	}
}
