package config

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"os"
	"reflect"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

var defaultPaths = []string{"config.yaml", "config/config.yaml", "/etc/kubevirt-redfish/config.yaml"}

// Source is where a configuration comes from.
type Source struct {
	// Path of the file.
	Path string
	// Env looks up overrides. It may be nil.
	Env LookupEnv
	// Listen and MetricsListen are flags (host:port); empty when not given.
	Listen, MetricsListen string
	// Strict makes every unknown key an error.
	Strict bool
	// Reader, if set, is read by [Load] instead of the file. Path then only names it in errors.
	Reader io.Reader
	// AdminPassword, if set, returns the content for the password file of [AdminUser] while that is missing or empty.
	// The kubelet takes a minute or so to show a generated password in the mounted Secret.
	AdminPassword func() []byte
}

// FindFile returns flag if set, else CONFIG_PATH, else the first default path that exists.
func FindFile(flag string, lookup LookupEnv) (string, error) {
	if flag != "" {
		return flag, nil
	}
	if path, _ := lookup("CONFIG_PATH"); path != "" {
		return path, nil
	}
	for _, path := range defaultPaths {
		if _, err := os.Stat(path); err == nil {
			return path, nil
		}
	}
	return "", Problems{{Text: "no configuration file: set --config or CONFIG_PATH, or create one of " +
		strings.Join(defaultPaths, ", ")}}
}

// Load reads the file, applies overrides and validates the result. It also returns warnings. The error names the file
// and wraps [Problems].
func Load(s Source) (*Config, Problems, error) {
	c := s.newChange(s.read())
	if c.Err == nil {
		c.Config.passwordFilesHash = c.Config.hashPasswordFiles()
	}
	return c.Config, c.Warnings, c.Err
}

func (s Source) read() ([]byte, error) {
	if s.Reader != nil {
		return inputfile.Read(s.Reader, limits.Bytes)
	}
	return inputfile.ReadFile(s.Path, limits.Bytes)
}

// newChange parses the result of reading the file.
func (s Source) newChange(content []byte, err error) Change {
	var change Change
	switch {
	case errors.Is(err, fs.ErrNotExist):
		err = Problems{{Text: "the file does not exist"}}
	case err != nil:
		err = Problems{{Text: fmt.Sprintf("cannot be read: %v", err)}}
	default:
		change.Config, change.Warnings, err = s.parse(content)
	}
	if err != nil {
		change.Err = fmt.Errorf("%s: %w", s.Path, err)
	} else {
		change.Config.warnOfPasswordFiles(&change.Warnings)
	}
	return change
}

func (s Source) parse(content []byte) (*Config, Problems, error) {
	c := Default()
	c.fileHash = sha256.Sum256(content)
	c.adminPassword = s.AdminPassword
	d := decoder{strict: s.Strict, lines: map[string]int{}}
	if d.decodeDocument(c, content) {
		s.override(c, &d)
		d.checkEmptyValues(c)
	}
	d.problems.finish(d.lines)
	d.warnings.finish(d.lines)
	if err := d.problems.asError(); err != nil {
		return nil, d.warnings, err
	}
	return c, d.warnings, nil
}

// Override applies the environment and flags to c and validates it.
func (s Source) Override(c *Config) (Problems, error) {
	var d decoder
	s.override(c, &d)
	return d.warnings, d.problems.asError()
}

func (s Source) override(c *Config, d *decoder) {
	if s.Env != nil {
		d.applyEnv(reflect.ValueOf(c).Elem(), "", s.Env)
	}
	d.problems.addNew(c.validate())
	c.DataVolume.warnOfMissingUnits(&d.warnings)
	s.applyFlags(c, &d.problems)
	if len(d.problems) == 0 { // an invalid value would be reported twice
		c.warnOfUnusableValues(&d.warnings)
	}
}

// applyFlags runs after validation, so that flags can use port 0.
func (s Source) applyFlags(c *Config, problems *Problems) {
	if s.Listen != "" {
		host, port, err := splitListen(s.Listen)
		if err != nil {
			problems.add("--listen", "%s", err)
		}
		c.Server.Host, c.Server.Port = host, port
	}
	if s.MetricsListen != "" {
		if _, _, err := splitListen(s.MetricsListen); err != nil {
			problems.add("--metrics-listen", "%s", err)
		}
		c.Metrics.Listen = s.MetricsListen
	}
}

func splitListen(address string) (host string, port int, err error) {
	host, text, err := net.SplitHostPort(address)
	if err == nil {
		port, err = strconv.Atoi(text)
	}
	if err != nil || port < 0 || port > 65535 {
		return "", 0, fmt.Errorf("must be host:port or :port, not %q", address)
	}
	return host, port, nil
}
