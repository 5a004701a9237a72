package bmcclient

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/require"
)

func FuzzErrorResponseIsPrintable(f *testing.F) {
	f.Add(409, `{"error":{"code":"Base.1.22.ResourceInUse","message":"a\u001b[2J\nb"}}`)
	f.Add(400, "<html>")
	f.Fuzz(func(t *testing.T, status int, body string) {
		err := (&Client{}).statusError(&http.Response{StatusCode: status, Body: io.NopCloser(strings.NewReader(body))})
		require.True(t, HasStatus(err, status))
		require.False(t, strings.ContainsFunc(err.Error(), unicode.IsControl))
	})
}
