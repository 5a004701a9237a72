package imagesource

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHostListMatchesOnlyTheHostThatAURLNames(t *testing.T) {
	list := HostList{"Ironic.example.test", "*.metal.example.test", "192.0.2.0/24", "198.51.100.7", "2001:db8:0::/64", "127.0.0.0/8"}
	for image, want := range map[string]bool{
		"https://ironic.example.test:6183/a.iso":       true,
		"https://IRONIC.example.test./a.iso":           true,
		"https://a.b.metal.example.test/a.iso":         true,
		"https://192.0.2.9:6183/a.iso":                 true,
		"https://[::ffff:192.0.2.9]/a.iso":             true,
		"https://198.51.100.7/a.iso":                   true,
		"https://[2001:db8::5]:6183/a.iso":             true,
		"https://metal.example.test/a.iso":             false,
		"https://ironic.example.test.evil.test/a.iso":  false,
		"https://other.test/ironic.example.test/a.iso": false,
		"https://ironic.example.test@other.test/a.iso": false,
		"https://198.51.100.8/a.iso":                   false,
		"https://192.0.2.9.other.test/a.iso":           false,
		"https://localhost/a.iso":                      false,
		"https://%zz":                                  false,
		"":                                             false,
	} {
		require.Equal(t, want, list.HasHostOf(image), image)
	}
}
