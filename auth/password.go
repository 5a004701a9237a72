package auth

import (
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/crypto/bcrypt"

	usertext "github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// MaxHashCost limits an account's bcrypt cost. Every login costs as much as the most expensive account, so one
// excessive hash (cost 15 takes about 2.4 s) slows down everybody.
const MaxHashCost = 15

// maxPasswordBytes bounds a plaintext password, so that a legitimate Authorization header is bounded too.
const maxPasswordBytes = 1024

// Password is a stored password. The zero value matches nothing. Passwords built from the same text or hash are equal
// (==). It never prints its content.
type Password struct {
	// digest replaces the plaintext, so that a comparison does not leak its length.
	digest [sha256.Size]byte
	hash   string
	cost   int
	// generated means that nobody can guess the password. It then has a digest, even beside a hash.
	generated bool
	// epoch is set only by [Account.sessionPassword].
	epoch uint32
}

// PlainPassword wraps a plaintext password of 1 to 1024 bytes.
func PlainPassword(text string) (Password, error) {
	if text == "" {
		return Password{}, errors.New("the password is empty")
	}
	if len(text) > maxPasswordBytes {
		return Password{}, fmt.Errorf("the password is longer than %d bytes", maxPasswordBytes)
	}
	return digestPassword([]byte(text)), nil
}

func digestPassword(text []byte) Password {
	return Password{digest: sha256.Sum256(text), generated: IsGeneratedPassword(string(text))}
}

// saltAndSum is how a hash ends: 22 characters of salt and 31 of the sum, in bcrypt's base64.
var saltAndSum = regexp.MustCompile(`\$[./A-Za-z0-9]{53}$`)

// HashedPassword wraps a bcrypt hash ($2a$, $2b$ or $2y$), or the hash that the command hash-password prints for a
// generated password.
func HashedPassword(hash string) (Password, error) {
	if sum := ParseGeneratedHash(hash); sum != nil {
		return Password{}.WithGeneratedDigest(sum), nil
	}
	if !IsHash(hash) {
		return Password{}, errors.New("not a bcrypt hash ($2a$, $2b$ or $2y$ and 60 characters) or a generated password's hash ($generated$ and 64 hex digits)")
	}
	cost, err := bcrypt.Cost([]byte(hash))
	if err != nil || !saltAndSum.MatchString(hash) {
		return Password{}, errors.New("not a valid bcrypt hash")
	}
	if cost > MaxHashCost {
		return Password{}, fmt.Errorf("the bcrypt cost %d is above %d", cost, MaxHashCost)
	}
	return Password{hash: hash, cost: cost}, nil
}

// HashPassword returns a hash for [HashedPassword]. It rejects more than bcrypt's 72 bytes.
func HashPassword(text string) (string, error) {
	if text == "" {
		return "", errors.New("the password is empty")
	}
	hash, err := bcrypt.GenerateFromPassword([]byte(text), bcrypt.DefaultCost)
	if err != nil {
		return "", fmt.Errorf("failed to hash password: %w", err)
	}
	return string(hash), nil
}

// PasswordWarning says why a password is probably not the one that its owner meant, or returns "". The
// text completes "the password ..." and does not quote it. Such a password is still valid.
func PasswordWarning(text string) string {
	switch {
	case strings.ContainsAny(text, "\r\n"):
		return "contains a line break, which clients must send too"
	case !utf8.ValidString(text):
		return "is not valid UTF-8, so clients must send the same bytes"
	case strings.ContainsFunc(text, func(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Cf) }):
		return "contains a control or invisible character, which clients must send too"
	case strings.TrimSpace(text) != text:
		return "starts or ends with white space, which clients must send too"
	case IsDamagedPassword(text):
		return "begins like a generated one but fails its checksum, so it can be locked out"
	case usertext.IsPlaceholder(text):
		return "looks like a placeholder or an unexpanded variable, and that text logs in"
	}
	return ""
}

// IsHash reports whether the text has the form of a hash for [HashedPassword].
func IsHash(text string) bool {
	if ParseGeneratedHash(text) != nil {
		return true
	}
	const length = 60
	return len(text) == length &&
		(strings.HasPrefix(text, "$2a$") || strings.HasPrefix(text, "$2b$") || strings.HasPrefix(text, "$2y$"))
}

// Hash returns the bcrypt hash, or "" if there is none.
func (p Password) Hash() string { return p.hash }

// String hides the password from every %s and %v.
func (Password) String() string { return "[hidden]" }

// GoString hides the password from %#v.
func (Password) GoString() string { return "auth.Password{[hidden]}" }

// LogValue hides the password from slog.
func (Password) LogValue() slog.Value { return slog.StringValue("[hidden]") }

// compareFunc is bcrypt.CompareHashAndPassword; tests count its calls.
type compareFunc func(hash, password []byte) error

// matches always spends 1<<cost bcrypt rounds.
//
// A hash of cost c takes 1<<c rounds, and dummy hashes of costs c to cost-1 make up the difference. So timing does not
// reveal a cheaper hash, such as htpasswd's cost 5.
func (p Password) matches(text []byte, cost int, compare compareFunc) bool {
	if p.hash == "" {
		given := sha256.Sum256(text) // never the zero digest, which means "no password"
		_ = compare(dummyHash(cost), text)
		return subtle.ConstantTimeCompare(given[:], p.digest[:]) == 1
	}
	err := compare([]byte(p.hash), text)
	for c := p.cost; c < cost; c++ {
		_ = compare(dummyHash(c), text)
	}
	return err == nil
}

// dummyHash returns a well-formed hash with no known password.
func dummyHash(cost int) []byte {
	return fmt.Appendf(nil, "$2a$%02d$%s", cost, strings.Repeat(".", 22+31))
}
