package inputfile

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

// FuzzJSONKeepsItsMeaning matters because JSON goes through the YAML parser.
func FuzzJSONKeepsItsMeaning(f *testing.F) {
	for _, value := range []string{`"\ud83d\ude00 \\ud83d"`, "\"\u0085\u2028\ufeff\"", `"a\/b"`, `"yes"`, `[1e3,-0,0.5,null,true]`, `{"<<":{"a":1}}`} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		var decoded any
		if !utf8.ValidString(value) || len(value) > testLimits.Nodes/4 || json.Unmarshal([]byte(value), &decoded) != nil {
			t.Skip("not JSON within the limits")
		}
		object := `{"a":` + strings.TrimSpace(value) + `}`
		objects, err := Objects(strings.NewReader(object+object), testLimits)
		if text, ok := decoded.(string); ok && !strings.ContainsRune(text, utf8.RuneError) {
			require.NoError(t, err)
		}
		if err != nil { // such as a duplicate key, or half of a surrogate pair
			return
		}
		require.Len(t, objects, 2)
		require.JSONEq(t, object, string(objects[1]))
	})
}

func FuzzSecretIsTheSameInEveryEncoding(f *testing.F) {
	f.Add("pass word\r\n")
	f.Add("😀ä\r\nsecond line")
	f.Fuzz(func(t *testing.T, text string) {
		if !utf8.ValidString(text) || strings.ContainsAny(text, "\x00\ufffd") || len(text) > MaxSecretBytes/4 {
			t.Skip("has no UTF-16 form that differs from a broken one and fits the limit")
		}
		var little, big []byte
		for _, unit := range utf16.Encode([]rune(byteOrderMark + text)) {
			little = binary.LittleEndian.AppendUint16(little, unit)
			big = binary.BigEndian.AppendUint16(big, unit)
		}
		first, _, _ := strings.Cut(text, "\n")
		for _, content := range [][]byte{[]byte(byteOrderMark + text), little, big} {
			all, err := Secret(bytes.NewReader(content))
			require.NoError(t, err)
			require.Equal(t, strings.TrimRight(text, "\r\n"), all)
			line, err := SecretLine(bytes.NewReader(content))
			require.NoError(t, err)
			require.Equal(t, strings.TrimRight(first, "\r"), line)
		}
	})
}
