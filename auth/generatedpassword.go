package auth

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
	generatedPrefix   = "kvr_"
	generatedAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
	randomLength      = 26
)

// GeneratePassword returns a new password.
func GeneratePassword() string { return formatGenerated(rand.Text()[:randomLength]) }

func formatGenerated(random string) string {
	return fmt.Sprintf("%s%s_%08x", generatedPrefix, random, crc32.ChecksumIEEE([]byte(random)))
}

// IsGeneratedPassword reports whether the password comes from [GeneratePassword].
func IsGeneratedPassword(password string) bool {
	random, _, _ := strings.Cut(strings.TrimPrefix(password, generatedPrefix), "_")
	return IsUnmarkedPassword(random) && password == formatGenerated(random)
}

// IsDamagedPassword reports whether the password begins like a generated one but is none, as after an incomplete copy.
func IsDamagedPassword(password string) bool {
	return strings.HasPrefix(password, generatedPrefix) && !IsGeneratedPassword(password)
}

// IsUnmarkedPassword reports whether the password looks like the random part alone, which is what 0.3.0 and earlier releases
// generated. Somebody could choose such a password, so the caller needs other evidence of its origin.
func IsUnmarkedPassword(password string) bool {
	return len(password) == randomLength && strings.Trim(password, generatedAlphabet) == ""
}

// generatedHashPrefix does not name SHA-256, so that nobody is led to hash a password of their own choice this way.
const generatedHashPrefix = "$generated$"

// HashGeneratedPassword returns a generated password's hash for the configuration. It needs neither salt nor stretching.
func HashGeneratedPassword(password string) string {
	return fmt.Sprintf("%s%x", generatedHashPrefix, sha256.Sum256([]byte(password)))
}

// ParseGeneratedHash returns the SHA-256 in a result of [HashGeneratedPassword], or nil for any other text.
func ParseGeneratedHash(hash string) []byte {
	digits, hasPrefix := strings.CutPrefix(hash, generatedHashPrefix)
	sum, err := hex.DecodeString(digits)
	if !hasPrefix || err != nil || len(sum) != sha256.Size {
		return nil
	}
	return sum
}
