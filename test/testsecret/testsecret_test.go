package testsecret

import (
	"encoding/base64"
	"encoding/hex"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSecretIsFoundInEveryEncodingAtEveryOffset(t *testing.T) {
	const secret = "a secret???"
	for offset := range 16 {
		value := []byte(strings.Repeat("x", offset) + secret + "y")
		encoded := base64.StdEncoding.EncodeToString(value)
		for _, output := range []string{
			string(value), encoded, base64.URLEncoding.EncodeToString(value),
			hex.EncodeToString(value), strconv.Quote(hex.Dump(value)), hex.Dump([]byte(encoded)),
		} {
			require.Equal(t, []string{secret}, Find(output, secret, "another secret"), output)
		}
	}
}
