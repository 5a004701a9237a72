package upload

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// FuzzProxyAddress matters because the upload token is sent there.
func FuzzProxyAddress(f *testing.F) {
	for _, address := range []string{" cdi.example.test", "https://[2001:db8::1]:8443/a/", "https://a" + uploadPath + "-async", "http://a", "u:p@a"} {
		f.Add(address)
	}
	f.Fuzz(func(t *testing.T, address string) {
		endpoint, err := uploadURL(address)
		if err != nil {
			return
		}
		require.Regexp(t, `^https://[^/@?#]+(/[^?#]*)?`+uploadPath+`\??(#|$)`, endpoint)
	})
}
