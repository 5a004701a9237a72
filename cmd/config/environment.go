package config

import (
	"log/slog"
	"maps"
	"reflect"
	"slices"
	"strings"
)

// LookupEnv has the signature of os.LookupEnv.
type LookupEnv func(name string) (string, bool)

const environmentPrefix = "KUBEVIRT_REDFISH_"

// applyEnv overrides scalar keys outside lists. It does not scan by prefix, because the kubelet injects Service
// variables such as KUBEVIRT_REDFISH_PORT.
func (d *decoder) applyEnv(section reflect.Value, path string, lookup LookupEnv) {
	keys := fieldsByKey(section.Type())
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		field, keyPath := section.Field(keys[key]), join(path, key)
		if field.Kind() == reflect.Struct {
			d.applyEnv(field, keyPath, lookup)
			continue
		}
		if field.Kind() == reflect.Slice || field.Kind() == reflect.Map {
			continue
		}
		name := environmentPrefix + strings.ToUpper(strings.ReplaceAll(keyPath, ".", "_"))
		text, set := lookup(name)
		switch {
		case !set || text == "":
		case strings.HasPrefix(text, "tcp://") || strings.HasPrefix(text, "udp://"):
			d.warnings.add(name, "ignored: it is the address of a Service")
		default:
			if err := setScalar(field, text); err != nil {
				d.problems.add(name, "%s", err)
			}
		}
	}
}

// Logging holds the log settings, which come only from the environment.
type Logging struct {
	Level slog.Level
	// Off silences everything below an error.
	Off bool
}

// LogLevelVariable sets the log level.
const LogLevelVariable = "LOG_LEVEL"

// logLevelVariables is in the order of precedence.
var logLevelVariables = []string{"REDFISH_LOG_LEVEL", LogLevelVariable}

// HasLogLevel reports whether the environment chooses a log level.
func HasLogLevel(lookup LookupEnv) bool {
	for _, name := range logLevelVariables {
		if text, _ := lookup(name); text != "" {
			return true
		}
	}
	return false
}

// LoggingFrom reads REDFISH_LOG_LEVEL, else LOG_LEVEL (debug, info, warn, error; default info), and
// REDFISH_LOGGING_ENABLED (default true). Invalid values are only warnings, so that the server still starts.
func LoggingFrom(lookup LookupEnv) (Logging, Problems) {
	var logging Logging
	var warnings Problems
	for _, name := range logLevelVariables {
		text, _ := lookup(name)
		if text == "" {
			continue
		}
		if strings.EqualFold(text, "warning") {
			text = "warn"
		}
		if err := logging.Level.UnmarshalText([]byte(text)); err != nil {
			warnings.add(name, "must be debug, info, warn or error, not %q", text)
			continue
		}
		break
	}
	if text, _ := lookup("REDFISH_LOGGING_ENABLED"); text != "" {
		enabled, err := parseBool(text)
		if err != nil {
			warnings.add("REDFISH_LOGGING_ENABLED", "%s", err)
		}
		logging.Off = err == nil && !enabled
	}
	return logging, warnings
}
