package config

import (
	"crypto/sha256"
	"errors"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// Config is the configuration file. Start from [Default]: the zero value is not valid.
type Config struct {
	Server             Server             `yaml:"server"`
	SystemIDConvention SystemIDConvention `yaml:"system_id_convention"`
	Chassis            []Chassis          `yaml:"chassis"`
	Authentication     Authentication     `yaml:"authentication"`
	KubeVirt           KubeVirt           `yaml:"kubevirt"`
	CDI                CDI                `yaml:"cdi"`
	DataVolume         DataVolume         `yaml:"datavolume"`
	Events             Events             `yaml:"events"`
	Metrics            Metrics            `yaml:"metrics"`

	// content is the hash of the file that this was read from, for [Watch].
	content [sha256.Size]byte
}

// Server is the Redfish endpoint.
type Server struct {
	// Host is the address to listen on. The wildcard address of either family means both families.
	Host string `yaml:"host"`
	Port int    `yaml:"port"`
	TLS  TLS    `yaml:"tls"`
	// TrustedProxies are the networks of proxies whose X-Forwarded-For names the client, as 10.0.0.0/8. Without any, no
	// header does. It is our own addition.
	TrustedProxies []string `yaml:"trusted_proxies"`
	// TestMode is accepted and has no effect.
	TestMode bool `yaml:"test_mode"`
}

// TLS of the Redfish endpoint. Enabled without files means a generated key pair.
type TLS struct {
	Enabled  bool   `yaml:"enabled"`
	CertFile string `yaml:"cert_file"`
	KeyFile  string `yaml:"key_file"`
	// ClientCAFile has the authorities whose certificates clients show. This and ClientAuth are our own additions.
	ClientCAFile string     `yaml:"client_ca_file"`
	ClientAuth   ClientAuth `yaml:"client_auth"`
	// Hosts are further DNS names and IP addresses for the generated certificate, such as that of a Route.
	Hosts []string `yaml:"hosts"`
}

// ClientAuth is whether clients have to show a certificate where there is a ClientCAFile.
type ClientAuth string

// The values of [TLS].ClientAuth.
const (
	ClientAuthRequired ClientAuth = "required"
	ClientAuthOptional ClientAuth = "optional"
)

// SystemIDConvention is how the canonical ids of systems are formed.
type SystemIDConvention string

// Legacy ids are "<vm>", enhanced ones "<namespace>.<vm>".
const (
	Legacy   SystemIDConvention = "legacy"
	Enhanced SystemIDConvention = "enhanced"
)

// Chassis exposes machines of one namespace.
type Chassis struct {
	Name      string `yaml:"name"`
	Namespace string `yaml:"namespace"`
	// ServiceAccount is accepted and has no effect.
	ServiceAccount string            `yaml:"service_account"`
	Description    string            `yaml:"description"`
	VMSelector     VMSelector        `yaml:"vm_selector"`
	DataVolume     ChassisDataVolume `yaml:"datavolume"`
}

// ChassisDataVolume overrides keys of [DataVolume] for the VMs of one chassis.
type ChassisDataVolume struct {
	StorageClass  string `yaml:"storage_class"`
	CertConfigMap string `yaml:"cert_config_map"`
	Network       string `yaml:"importer_network"`
}

// VMSelector narrows a chassis to the machines that have all labels and, if there are names, one of them.
type VMSelector struct {
	Labels map[string]string `yaml:"labels"`
	Names  []string          `yaml:"names"`
}

// Authentication is who may log in.
type Authentication struct {
	Users []User `yaml:"users"`
	// Kubernetes is our own addition.
	Kubernetes Kubernetes `yaml:"kubernetes"`
}

// Kubernetes lets identities of the cluster log in with their tokens, as far as their rights there go.
type Kubernetes struct {
	Enabled bool `yaml:"enabled"`
	// Audiences of which a token must have one; without any the tokens are those for the cluster's API.
	Audiences []string `yaml:"audiences"`
}

// User is an account and the chassis granted to it; "*" grants all of them and the service itself.
type User struct {
	Username string   `yaml:"username"`
	Password Password `yaml:"password"`
	Chassis  []string `yaml:"chassis"`
	// Role is a standard role; empty means Administrator, of the granted chassis.
	Role auth.Role `yaml:"role"`
}

// KubeVirt is how the API server is used.
type KubeVirt struct {
	APIVersion string `yaml:"api_version"`
	// Timeout of one request to the API server, in seconds.
	Timeout int `yaml:"timeout"`
	// AllowInsecureTLS leaves the API server's certificate unverified.
	AllowInsecureTLS bool `yaml:"allow_insecure_tls"`
}

// CDI is accepted and has no effect: images are imported, never uploaded.
type CDI struct {
	UploadProxy UploadProxy `yaml:"upload_proxy"`
}

// UploadProxy is accepted and has no effect.
type UploadProxy struct {
	ServiceName string   `yaml:"service_name"`
	Namespaces  []string `yaml:"namespaces"`
	Port        int      `yaml:"port"`
	Timeout     int      `yaml:"timeout"`
}

// DataVolume is how images for virtual media are imported.
type DataVolume struct {
	// StorageClass of the volume; empty means the cluster's default.
	StorageClass string `yaml:"storage_class"`
	// StorageSize is a Kubernetes quantity, used when an image does not tell its size.
	StorageSize string `yaml:"storage_size"`
	// AllowInsecureTLS leaves the certificate of the image's server unverified.
	AllowInsecureTLS bool `yaml:"allow_insecure_tls"`
	// CertConfigMap is a ConfigMap in the machine's namespace with the CA bundle for the image's server.
	CertConfigMap      string   `yaml:"cert_config_map"`
	VMUpdateTimeout    Duration `yaml:"vm_update_timeout"`
	ISODownloadTimeout Duration `yaml:"iso_download_timeout"`
	// HelperImage is accepted and has no effect: it names an image with curl for helper pods.
	HelperImage string `yaml:"helper_image"`
	// ImporterImage is this program's own image, for the pods that import what CDI before 1.66 cannot: https sources whose
	// certificate is not verified. Empty means the image of the server's pod. It is our own addition.
	ImporterImage string `yaml:"importer_image"`
	// AccessMode and VolumeMode of the volume; empty leaves them to the storage class's profile. These and what follows
	// are our own additions.
	AccessMode string `yaml:"access_mode"`
	VolumeMode string `yaml:"volume_mode"`
	// ImporterNetwork is a NetworkAttachmentDefinition that importer pods join, as name or namespace/name.
	ImporterNetwork string `yaml:"importer_network"`
	// MinSize of the volume for an image of known size, a Kubernetes quantity.
	MinSize string `yaml:"min_size"`
	// MaxSize of an image, a Kubernetes quantity; empty or 0 is no limit.
	MaxSize string `yaml:"max_size"`
	// MaxImports that run in one namespace at the same time; 0 is no limit.
	MaxImports int `yaml:"max_imports"`
	// ShareImports lets the machines of a namespace use one import of the same unchanged image together, where the storage
	// is ReadWriteMany.
	ShareImports bool    `yaml:"share_imports"`
	Sources      Sources `yaml:"sources"`
}

// Events is where events may be sent to. It is our own addition.
type Events struct {
	Destinations Sources `yaml:"destinations"`
}

// Sources are servers that may be used: for images, or for events. Without hosts and networks these are all whose addresses are not
// loopback, link-local, multicast, or known to serve a cloud's metadata.
type Sources struct {
	// Schemes are http and https when there are none.
	Schemes []string `yaml:"schemes"`
	// Hosts are names, addresses, or *.example.test for all names below one.
	Hosts []string `yaml:"hosts"`
	// Networks are allowed whatever their addresses are, as 10.0.0.0/8.
	Networks []string `yaml:"networks"`
}

// Metrics is the endpoint for metrics and health. It is our own addition.
type Metrics struct {
	// Listen is host:port.
	Listen string `yaml:"listen"`
	// Pprof is host:port of a loopback address for Go's profiles of the process; empty means that there are none.
	Pprof string `yaml:"pprof"`
}

// Default is the configuration before the file is read.
func Default() *Config {
	return &Config{
		Server:             Server{Host: "0.0.0.0", Port: 8443, TLS: TLS{Enabled: true, ClientAuth: ClientAuthRequired}},
		SystemIDConvention: Legacy,
		KubeVirt:           KubeVirt{APIVersion: "v1", Timeout: 30},
		DataVolume: DataVolume{
			StorageSize:        "10Gi",
			VMUpdateTimeout:    Duration(30 * time.Second),
			ISODownloadTimeout: Duration(30 * time.Minute),
			MinSize:            "1Gi",
			MaxSize:            "100Gi",
		},
		Metrics: Metrics{Listen: ":8080"},
	}
}

// Listen is the address for net.Listen. For a wildcard address its host is empty, which is both families: the
// documented "0.0.0.0" must also work where the cluster speaks IPv6.
func (s *Server) Listen() string {
	host := strings.Trim(s.Host, "[]")
	if address, err := netip.ParseAddr(host); err == nil && address.IsUnspecified() {
		host = ""
	}
	return net.JoinHostPort(host, strconv.Itoa(s.Port))
}

// Proxies are the trusted ones. What is no network is left out: a valid configuration has none.
func (s *Server) Proxies() []netip.Prefix {
	var proxies []netip.Prefix
	for _, network := range s.TrustedProxies {
		if prefix, err := netip.ParsePrefix(network); err == nil {
			proxies = append(proxies, prefix)
		}
	}
	return proxies
}

// RequestTimeout bounds one request to the API server.
func (k *KubeVirt) RequestTimeout() time.Duration { return time.Duration(k.Timeout) * time.Second }

// Duration is written as in Go: 30s, 2m, 1h30m.
type Duration time.Duration

// UnmarshalText refuses a number without a unit.
func (d *Duration) UnmarshalText(text []byte) error {
	parsed, err := time.ParseDuration(string(text))
	if err != nil {
		return errors.New(`must be a duration like "30s" or "2m"`)
	}
	*d = Duration(parsed)
	return nil
}

// Password is written as text, or as a mapping with the key hash. It never prints what it holds.
type Password struct {
	Hash  string `yaml:"hash"`
	Plain string
}

// UnmarshalText takes the password written as text.
func (p *Password) UnmarshalText(text []byte) error {
	p.Plain = string(text)
	return nil
}

// String hides the password from %s and %v.
func (Password) String() string { return "[hidden]" }

// GoString hides the password from %#v.
func (Password) GoString() string { return "config.Password{[hidden]}" }
