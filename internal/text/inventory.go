package text

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// maxInventoryString is in characters. It is the limit of a string in SMBIOS 2.6, which many inventory tools still assume.
const maxInventoryString = 64

// InventoryStringHint tells users what [IsInventoryString] accepts.
const InventoryStringHint = "Use at most 64 printable characters."

// IsInventoryString reports whether s can be an asset tag, a manufacturer or a model.
func IsInventoryString(s string) bool {
	isUnprintable := func(r rune) bool { return !unicode.IsGraphic(r) || r == utf8.RuneError }
	return utf8.RuneCountInString(s) <= maxInventoryString && !strings.ContainsFunc(s, isUnprintable)
}
