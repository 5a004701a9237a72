// Package randompassword generates passwords that cannot be guessed, and tells them from those that people choose.
// It imports only the standard library.
package randompassword

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"strings"
)

// A generated password is the prefix, 130 random bits in base32, and their checksum. It needs no quotes in YAML, a
// URL or a shell. The checksum keeps a password that somebody has typed in the same style from passing for one.
const (
	prefix       = "kvr_"
	alphabet     = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
	randomLength = 26
)

// Generate returns a new password.
func Generate() string { return format(rand.Text()[:randomLength]) }

func format(random string) string {
	return fmt.Sprintf("%s%s_%08x", prefix, random, crc32.ChecksumIEEE([]byte(random)))
}

// IsGenerated reports whether the password comes from [Generate].
func IsGenerated(password string) bool {
	random, _, _ := strings.Cut(strings.TrimPrefix(password, prefix), "_")
	return IsUnmarked(random) && password == format(random)
}

// IsDamaged reports whether the password begins like a generated one but is none, as after an incomplete copy.
func IsDamaged(password string) bool {
	return strings.HasPrefix(password, prefix) && !IsGenerated(password)
}

// IsUnmarked reports whether the password looks like the random part alone, which is what 52769e8 and earlier releases
// generated. Somebody could choose such a password, so the caller needs other evidence of its origin.
func IsUnmarked(password string) bool {
	return len(password) == randomLength && strings.Trim(password, alphabet) == ""
}

// hashPrefix does not name SHA-256, so that nobody is led to hash a password of their own choice this way.
const hashPrefix = "$generated$"

// Hash returns a generated password's hash for the configuration. It needs neither salt nor stretching.
func Hash(password string) string {
	return fmt.Sprintf("%s%x", hashPrefix, sha256.Sum256([]byte(password)))
}

// ParseHash returns the SHA-256 in a result of [Hash], or nil for any other text.
func ParseHash(hash string) []byte {
	digits, hasPrefix := strings.CutPrefix(hash, hashPrefix)
	sum, err := hex.DecodeString(digits)
	if !hasPrefix || err != nil || len(sum) != sha256.Size {
		return nil
	}
	return sum
}
