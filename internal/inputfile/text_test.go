package inputfile

import (
	"encoding/binary"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
)

func encodeUTF16(text string, order binary.AppendByteOrder) string {
	var content []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		content = order.AppendUint16(content, unit)
	}
	return string(content)
}

// savedForms returns text in each encoding that has a byte-order mark, and in UTF-8, with each line end.
func savedForms(text string) map[string]string {
	forms := map[string]string{}
	for name, lineEnd := range map[string]string{"LF": "\n", "CRLF": "\r\n", "CR": "\r"} {
		text := strings.ReplaceAll(text, "\n", lineEnd)
		forms["UTF-8 "+name] = text
		forms["UTF-8 with mark "+name] = byteOrderMark + text
		forms["UTF-16LE "+name] = encodeUTF16(byteOrderMark+text, binary.LittleEndian)
		forms["UTF-16BE "+name] = encodeUTF16(byteOrderMark+text, binary.BigEndian)
	}
	return forms
}

func writeFile(t *testing.T, content string) string {
	path := filepath.Join(t.TempDir(), "input")
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func TestSecretIsTheSameInEverySavedForm(t *testing.T) {
	for name, content := range savedForms("pä55 🔑\n\n") {
		secret, err := Secret(strings.NewReader(content))
		require.NoError(t, err, name)
		require.Equal(t, "pä55 🔑", secret, name)
		secret, err = SecretLine(strings.NewReader(content))
		require.NoError(t, err, name)
		require.Equal(t, "pä55 🔑", secret, name)
	}
}

func TestSecretLineDoesNotWaitForTheEnd(t *testing.T) {
	secret, err := SecretLine(io.MultiReader(strings.NewReader("first\r\nsecond"), iotest.ErrReader(io.ErrNoProgress)))
	require.NoError(t, err)
	require.Equal(t, "first", secret)
	_, err = SecretLine(new(endless))
	require.ErrorContains(t, err, "limit of 64 KiB")
}

func TestSecretKeepsAllOtherBytes(t *testing.T) {
	for _, want := range []string{" a ", "a\r\n  ", "a\rb", "p\xe4ss", "a\x00"} {
		secret, err := Secret(strings.NewReader(want + "\n"))
		require.NoError(t, err)
		require.Equal(t, want, secret)
	}
}

func TestBrokenEncodingIsRejected(t *testing.T) {
	for content, want := range map[string]string{
		"\xff\xfea\x00\n":                  "not valid UTF-16",
		"\xff\xfe\x3d\xd8":                 "not valid UTF-16",
		"\xff\xfe\x3d\xd8a\x00":            "not valid UTF-16",
		"\xff\xfe\x00\x00a\x00\x00\x00":    "not valid UTF-16",
		strings.Repeat("a", 64*kibibyte+1): "larger than the limit of 64 KiB",
	} {
		_, err := Secret(strings.NewReader(content))
		require.ErrorContains(t, err, want)
	}
}

func TestPEMIsTheSameInEverySavedForm(t *testing.T) {
	const block = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
	for name, content := range savedForms(block) {
		text, err := ReadPEM(writeFile(t, content+content))
		require.NoError(t, err, name)
		require.Equal(t, block+block, string(text), name)
	}
}

func TestPEMInUTF16WithoutAMarkIsRejectedWithItsRemedy(t *testing.T) {
	_, err := ReadPEM(writeFile(t, encodeUTF16("-----BEGIN CERTIFICATE-----\n", binary.LittleEndian)))
	require.ErrorContains(t, err, "save it as PEM in UTF-8")
}

type endless struct{ read int }

func (e *endless) Read(p []byte) (int, error) {
	e.read += len(p)
	return len(p), nil
}

func TestReadingStopsAtTheLimit(t *testing.T) {
	content, err := Read(io.LimitReader(new(endless), kibibyte), kibibyte)
	require.NoError(t, err)
	require.Len(t, content, kibibyte)

	stream := new(endless)
	_, err = Read(stream, kibibyte)
	require.EqualError(t, err, "the file is larger than the limit of 1 KiB")
	require.Equal(t, kibibyte+1, stream.read)

	path := writeFile(t, "")
	require.NoError(t, os.Truncate(path, mebibyte+1))
	_, err = ReadFile(path, mebibyte)
	require.EqualError(t, err, "the file is larger than the limit of 1 MiB")
}
