// Package testsecret finds secrets in a program's output. Only tests may import it.
package testsecret

import (
	"encoding/base64"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
)

// dumpRow captures the bytes in a row of [hex.Dump], which is how client-go logs protobuf.
var dumpRow = regexp.MustCompile(`  ((?:[0-9a-f]{2} +){1,16})\|`)

// Find returns the secrets that output has as text, base64 or hex, also within a hex dump.
func Find(output string, secrets ...string) (found []string) {
	output += decodeDumps(output)
	isInOutput := func(form string) bool { return strings.Contains(output, form) }
	for _, secret := range secrets {
		if slices.ContainsFunc(formsOf(secret), isInOutput) {
			found = append(found, secret)
		}
	}
	return found
}

func decodeDumps(output string) string {
	var decoded []byte
	for _, row := range dumpRow.FindAllStringSubmatch(output, -1) {
		decoded, _ = hex.AppendDecode(decoded, []byte(strings.ReplaceAll(row[1], " ", ""))) // the pattern admits only hex
	}
	return string(decoded)
}

func formsOf(secret string) []string {
	digits := hex.EncodeToString([]byte(secret))
	forms := []string{secret, digits, strings.ToUpper(digits)}
	// Inside a longer value, a secret can begin at any byte of a base64 group. The characters at its ends then
	// depend on its neighbours, and are left out.
	for offset := range 3 {
		shifted := append(make([]byte, offset), secret...)
		first := (offset*8 + 5) / 6
		end := len(shifted) * 8 / 6
		forms = append(forms, base64.StdEncoding.EncodeToString(shifted)[first:end], base64.URLEncoding.EncodeToString(shifted)[first:end])
	}
	return forms
}
