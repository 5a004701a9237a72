package config

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// FuzzEnvironment sets one variable of each kind of value. What passes must be usable.
func FuzzEnvironment(f *testing.F) {
	for _, value := range []string{"8443", "yes", "10Gi", "90s", "1.3", "[::1]:80", "Warning", "tcp://192.0.2.1:80", "1e9", "1e19", "1e-999999999"} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		for _, key := range []string{
			"SERVER_PORT", "SERVER_HOST", "SERVER_TLS_ENABLED", "SERVER_TLS_MIN_VERSION", "DATAVOLUME_STORAGE_SIZE",
			"DATAVOLUME_MIN_SIZE", "DATAVOLUME_MAX_SIZE", "DATAVOLUME_ISO_DOWNLOAD_TIMEOUT", "DATAVOLUME_IMPORTER_NETWORK",
		} {
			env := func(name string) (string, bool) { return value, name == environmentPrefix+key }
			if c, _, err := (Source{Env: env}).parse([]byte(minimal)); err == nil {
				sizes := c.DataVolume.Sizes()
				require.Positive(t, min(sizes.Default, sizes.Min, int64(c.DataVolume.ISODownloadTimeout)), key)
				require.GreaterOrEqual(t, sizes.Max, int64(0))
			}
		}
		if _, port, err := splitListen(value); err == nil {
			require.True(t, port >= 0 && port <= 65535)
		}
		if logging, warnings := LoggingFrom(func(string) (string, bool) { return value, true }); logging.Off {
			require.NotContains(t, warnings.Error(), "REDFISH_LOGGING_ENABLED: ", "an invalid value must not turn the log off")
		}
	})
}
