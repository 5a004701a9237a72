package inputfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"unicode"
)

// jsonAsYAML rewrites what JSON allows and YAML does not: consecutive objects, as jq prints them, and some characters
// in strings. Other text is unchanged.
func jsonAsYAML(text []byte) []byte {
	values := splitJSON(text)
	if len(values) == 0 {
		return text
	}
	if len(values) > 1 {
		text = bytes.Join(values, []byte("\n--- "))
	}
	isASCII := !bytes.ContainsFunc(text, func(r rune) bool { return r >= unicode.MaxASCII })
	if isASCII && !bytes.Contains(text, []byte(`\/`)) && !bytes.Contains(text, []byte(`\ud`)) && !bytes.Contains(text, []byte(`\uD`)) {
		return text // the regular expression is slow for a large fleet
	}
	return jsonOnlyCharacter.ReplaceAllFunc(text, escapeForYAML)
}

// splitJSON returns nil unless text is JSON that starts with an object.
func splitJSON(text []byte) [][]byte {
	if !bytes.HasPrefix(bytes.TrimSpace(text), []byte("{")) {
		return nil
	}
	var values [][]byte
	decoder := json.NewDecoder(bytes.NewReader(text))
	for {
		var value json.RawMessage
		err := decoder.Decode(&value)
		if errors.Is(err, io.EOF) {
			return values
		}
		if err != nil {
			return nil
		}
		values = append(values, value)
	}
}

// jsonOnlyCharacter matches an escaped slash, a surrogate pair, and the characters that YAML rejects or takes for a line
// break. It also matches an escaped backslash, so that the second half of one never starts an escape.
var jsonOnlyCharacter = regexp.MustCompile(`\\[\\/]|\\u[dD][89abAB]..\\u[dD][c-fC-F]..|[\x7f-\x9f\x{2028}\x{2029}\x{fffe}\x{ffff}]`)

// escapeForYAML converts one character of a JSON string.
func escapeForYAML(match []byte) []byte {
	var character string
	if err := json.Unmarshal(fmt.Appendf(nil, `"%s"`, match), &character); err != nil {
		return match // the parser reports it
	}
	return fmt.Appendf(nil, `\U%08X`, []rune(character)[0])
}
