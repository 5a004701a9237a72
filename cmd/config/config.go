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
	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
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
	Console            Console            `yaml:"console"`
	Metrics            Metrics            `yaml:"metrics"`

	// fileHash and passwordFilesHash let [Watch] detect changes since loading.
	fileHash          [sha256.Size]byte
	passwordFilesHash string
	// adminPassword is [Source.AdminPassword].
	adminPassword func() []byte
}

// Server is the Redfish endpoint.
type Server struct {
	// Host is the address to listen on. The wildcard address of either family means both families.
	Host string `yaml:"host"`
	Port int    `yaml:"port"`
	TLS  TLS    `yaml:"tls"`
	// TrustedProxies lists the CIDRs whose X-Forwarded-For header is trusted.
	TrustedProxies []string `yaml:"trusted_proxies"`
	// TestMode is accepted and has no effect.
	TestMode bool    `yaml:"test_mode"`
	Workers  ignored `yaml:"workers"`
}

// ignored is a key that tunes redfish-controller. It accepts any value and has no effect.
type ignored struct{}

// TLS configures HTTPS. A key pair is generated if no files are set.
type TLS struct {
	Enabled  bool   `yaml:"enabled"`
	CertFile string `yaml:"cert_file"`
	KeyFile  string `yaml:"key_file"`
	// ClientCAFile holds the CAs that verify client certificates.
	ClientCAFile string     `yaml:"client_ca_file"`
	ClientAuth   ClientAuth `yaml:"client_auth"`
	// Hosts are further DNS names and IP addresses for the generated certificate, such as that of a Route.
	Hosts []string `yaml:"hosts"`
	// MinVersion is 1.2 or 1.3.
	MinVersion string `yaml:"min_version"`
	// CipherSuites are the IANA names of the TLS 1.2 suites; empty means Go's defaults.
	CipherSuites []string `yaml:"cipher_suites"`
}

// Policy parses MinVersion and CipherSuites, which must have been validated.
func (t *TLS) Policy() tlscert.Policy {
	policy, _ := tlscert.ParsePolicy(t.MinVersion, t.CipherSuites)
	return policy
}

// ClientAuth sets whether a client certificate is required when ClientCAFile is set.
type ClientAuth string

// The values of [TLS].ClientAuth.
const (
	ClientAuthRequired ClientAuth = "required"
	ClientAuthOptional ClientAuth = "optional"
)

// SystemIDConvention is the format of canonical system IDs.
type SystemIDConvention string

// Legacy ids are "<vm>", enhanced ones "<namespace>.<vm>".
const (
	Legacy   SystemIDConvention = "legacy"
	Enhanced SystemIDConvention = "enhanced"
)

// Chassis exposes VMs of one namespace.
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

// VMSelector matches VMs that have all Labels and, if Names is set, one of those names.
type VMSelector struct {
	Labels map[string]string `yaml:"labels"`
	Names  nameList          `yaml:"names"`

	// none is set if an empty list of names is the only criterion.
	none bool
}

// Authentication configures logins.
type Authentication struct {
	Users        []User       `yaml:"users"`
	Kubernetes   Kubernetes   `yaml:"kubernetes"`
	RateLimiting RateLimiting `yaml:"rate_limiting"`
}

// RateLimiting is accepted and has no effect: the server's own lockout cannot be tuned or turned off.
type RateLimiting struct {
	Enabled       ignored `yaml:"enabled"`
	MaxAttempts   ignored `yaml:"max_attempts"`
	Window        ignored `yaml:"window"`
	BlockDuration ignored `yaml:"block_duration"`
}

// Kubernetes enables login with Kubernetes tokens, authorized by RBAC.
type Kubernetes struct {
	Enabled bool `yaml:"enabled"`
	// Audiences lists the accepted token audiences. The default is the API server's.
	Audiences []string `yaml:"audiences"`
}

// User is an account and the chassis granted to it; "*" grants all of them and the service itself.
type User struct {
	Username string   `yaml:"username"`
	Password Password `yaml:"password"`
	Chassis  nameList `yaml:"chassis"`
	// Role applies to the granted chassis. It is Operator if omitted; the loader sets an empty one to ReadOnly.
	Role auth.Role `yaml:"role"`
}

// KubeVirt is the kubevirt section.
type KubeVirt struct {
	APIVersion string `yaml:"api_version"`
	// Timeout, in seconds, limits each API request that a Redfish request makes.
	Timeout int `yaml:"timeout"`
	// AllowInsecureTLS is accepted and has no effect.
	AllowInsecureTLS bool    `yaml:"allow_insecure_tls"`
	QPS              ignored `yaml:"qps"`
	Burst            ignored `yaml:"burst"`
}

// CDI is accepted and has no effect: the server does not use the upload proxy.
type CDI struct {
	UploadProxy UploadProxy `yaml:"upload_proxy"`
}

// UploadProxy is accepted and has no effect.
type UploadProxy struct {
	ServiceName string   `yaml:"service_name"`
	Namespaces  nameList `yaml:"namespaces"`
	Port        int      `yaml:"port"`
	Timeout     int      `yaml:"timeout"`
}

// DataVolume configures virtual media imports.
type DataVolume struct {
	// StorageClass of the volume; empty means the cluster's default.
	StorageClass string `yaml:"storage_class"`
	// StorageSize is the quantity used when the image size is unknown.
	StorageSize string `yaml:"storage_size"`
	// AllowInsecureTLS skips verification of every image server's certificate.
	AllowInsecureTLS bool `yaml:"allow_insecure_tls"`
	// InsecureHosts lists the image servers whose certificates are not verified, as names, wildcards, addresses or CIDRs.
	InsecureHosts []string `yaml:"insecure_hosts"`
	// CertConfigMap names a ConfigMap in the VM's namespace with the image server's CA bundle.
	CertConfigMap      string   `yaml:"cert_config_map"`
	VMUpdateTimeout    Duration `yaml:"vm_update_timeout"`
	ISODownloadTimeout Duration `yaml:"iso_download_timeout"`
	// HelperImage is accepted and has no effect.
	HelperImage string `yaml:"helper_image"`
	// BuiltInImporter allows the server to create pods and PVCs for the imports that need ImporterImage.
	BuiltInImporter bool `yaml:"builtin_importer"`
	// ImporterImage is this program's image. It imports unverified https sources, which CDI before 1.66 cannot. The
	// default is the server pod's image.
	ImporterImage string `yaml:"importer_image"`
	// AccessMode and VolumeMode default to the StorageProfile.
	AccessMode string `yaml:"access_mode"`
	VolumeMode string `yaml:"volume_mode"`
	// ImporterNetwork is a NetworkAttachmentDefinition that importer pods join, as name or namespace/name.
	ImporterNetwork string `yaml:"importer_network"`
	// MinSize of the volume for an image of known size, a Kubernetes quantity.
	MinSize string `yaml:"min_size"`
	// MaxSize of an image, a Kubernetes quantity; empty or 0 is no limit.
	MaxSize string `yaml:"max_size"`
	// MaxImports limits concurrent imports per namespace; 0 is no limit.
	MaxImports int `yaml:"max_imports"`
	// ShareImports lets VMs in a namespace share one import of an unchanged image on ReadWriteMany storage.
	ShareImports bool    `yaml:"share_imports"`
	Sources      Sources `yaml:"sources"`
}

// Events restricts event destinations.
type Events struct {
	Destinations Sources `yaml:"destinations"`
}

// Sources is an allowlist of image or event servers. Without Hosts and Networks, it allows all but loopback,
// link-local, multicast and cloud metadata addresses.
type Sources struct {
	// Schemes defaults to http and https.
	Schemes []string `yaml:"schemes"`
	// Hosts lists names, addresses or wildcards such as *.example.test.
	Hosts []string `yaml:"hosts"`
	// Networks lists CIDRs, which may include otherwise blocked addresses.
	Networks []string `yaml:"networks"`

	// none is set if a list is empty and no server is listed.
	none bool
}

// Console configures access to the VMs' consoles. The limits are per replica.
type Console struct {
	Enabled               bool `yaml:"enabled"`
	MaxConnections        int  `yaml:"max_connections"`
	MaxConnectionsPerUser int  `yaml:"max_connections_per_user"`
}

// Metrics configures the metrics and health endpoint.
type Metrics struct {
	// Listen is host:port.
	Listen string `yaml:"listen"`
	// Pprof is a loopback host:port; empty disables profiling.
	Pprof string `yaml:"pprof"`
}

// Default returns the default configuration.
func Default() *Config {
	return &Config{
		Server:             Server{Host: "0.0.0.0", Port: 8443, TLS: TLS{Enabled: true, ClientAuth: ClientAuthRequired, MinVersion: "1.2"}},
		SystemIDConvention: Legacy,
		KubeVirt:           KubeVirt{APIVersion: "v1", Timeout: 30},
		DataVolume: DataVolume{
			StorageSize:        "10Gi",
			VMUpdateTimeout:    Duration(30 * time.Second),
			ISODownloadTimeout: Duration(30 * time.Minute),
			BuiltInImporter:    true,
			MinSize:            "1Gi",
			MaxSize:            "100Gi",
		},
		Console: Console{MaxConnections: 100, MaxConnectionsPerUser: 10},
		Metrics: Metrics{Listen: ":8080"},
	}
}

// Listen returns the address for net.Listen. A wildcard host becomes empty, so that "0.0.0.0" also works on IPv6
// clusters.
func (s *Server) Listen() string {
	host := strings.Trim(s.Host, "[]")
	if isWildcard(host) {
		host = ""
	}
	return net.JoinHostPort(host, strconv.Itoa(s.Port))
}

// Proxies parses TrustedProxies, which must have been validated.
func (s *Server) Proxies() []netip.Prefix {
	var proxies []netip.Prefix
	for _, network := range s.TrustedProxies {
		if prefix, err := netip.ParsePrefix(network); err == nil {
			proxies = append(proxies, prefix)
		}
	}
	return proxies
}

// nameList is a list that the legacy implementation also reads from text with commas.
type nameList []string

// UnmarshalText makes an empty list of empty text.
func (l *nameList) UnmarshalText(text []byte) error {
	*l = strings.FieldsFunc(string(text), func(r rune) bool { return r == ',' || r == ' ' })
	return nil
}

// Duration is written as in Go: 30s, 2m, 1h30m.
type Duration time.Duration

// UnmarshalText rejects a number without a unit. Empty text keeps the default.
func (d *Duration) UnmarshalText(text []byte) error {
	if len(text) == 0 {
		return nil
	}
	parsed, err := time.ParseDuration(string(text))
	if err != nil {
		return errors.New(`must be a duration like "30s" or "2m"`)
	}
	*d = Duration(parsed)
	return nil
}

// Password is a YAML string or a mapping with the key hash or file. It is redacted when printed.
type Password struct {
	Hash string `yaml:"hash"`
	// File is read by [Config.Accounts], so that a configuration can be checked where the file is not mounted.
	File  string `yaml:"file"`
	Plain string
}

// UnmarshalText sets a plain password.
func (p *Password) UnmarshalText(text []byte) error {
	p.Plain = string(text)
	return nil
}

// String hides the password from %s and %v.
func (Password) String() string { return "[hidden]" }

// GoString hides the password from %#v.
func (Password) GoString() string { return "config.Password{[hidden]}" }
