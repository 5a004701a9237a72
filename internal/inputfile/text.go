package inputfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const (
	kibibyte = 1 << 10
	mebibyte = 1 << 20

	// maxPEMBytes is many times the size of a bundle of all public CAs.
	maxPEMBytes = 4 * mebibyte
	// MaxSecretBytes limits a password or token file.
	MaxSecretBytes = 64 * kibibyte

	byteOrderMark = "\ufeff"
)

// Read returns the content of r unchanged, or an error if it has more than limit bytes.
func Read(r io.Reader, limit int) ([]byte, error) {
	if file, ok := r.(*os.File); ok {
		if info, err := file.Stat(); err == nil && info.Mode().IsRegular() && info.Size() > int64(limit) {
			return nil, sizeError(limit)
		}
	}
	content, err := io.ReadAll(io.LimitReader(r, int64(limit)+1))
	if err != nil {
		return nil, err
	}
	if len(content) > limit {
		return nil, sizeError(limit)
	}
	return content, nil
}

// ReadFile is [Read] for a path.
func ReadFile(path string, limit int) ([]byte, error) {
	file, err := os.Open(path) //nolint:gosec // the user chooses the path
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return Read(file, limit)
}

// ReadSecretFile is [ReadFile] for the content that [Secret] decodes. The error leaves out the path,
// which may be the secret itself by mistake.
func ReadSecretFile(path string) ([]byte, error) {
	content, err := ReadFile(path, MaxSecretBytes)
	if failure, ok := errors.AsType[*fs.PathError](err); ok {
		return nil, fmt.Errorf("cannot %s the file: %w", failure.Op, failure.Err)
	}
	return content, err
}

func sizeError(limit int) error {
	return fmt.Errorf("the file is larger than the limit of %s", formatSize(limit))
}

func formatSize(n int) string {
	if n%mebibyte == 0 {
		return fmt.Sprintf("%d MiB", n/mebibyte)
	}
	return fmt.Sprintf("%d KiB", n/kibibyte)
}

// ReadPEM returns a file of up to 4 MiB in the form that encoding/pem needs. That package silently skips a block that
// follows a byte-order mark.
func ReadPEM(path string) ([]byte, error) {
	content, err := ReadFile(path, maxPEMBytes)
	if err != nil {
		return nil, err
	}
	text, err := normalize(content)
	if bytes.IndexByte(text, 0) >= 0 {
		return nil, errors.New("the file has NUL bytes, as DER and UTF-16 do; save it as PEM in UTF-8")
	}
	return text, err
}

// Secret reads a password or token of up to 64 KiB. It decodes by the byte-order mark and removes line ends at the end.
// All other bytes are part of the secret.
func Secret(r io.Reader) (string, error) {
	content, err := Read(r, MaxSecretBytes)
	if err != nil {
		return "", err
	}
	text, err := decode(content)
	return string(bytes.TrimRight(text, "\r\n")), err
}

// SecretLine is like [Secret] for the first line of r. It does not wait for more input, except in UTF-16.
func SecretLine(r io.Reader) (string, error) {
	buffered := bufio.NewReaderSize(r, MaxSecretBytes+1)
	r = buffered
	if first, _ := buffered.Peek(1); len(first) == 1 && first[0] < 0xfe { // UTF-16's marks start with 0xfe or 0xff
		line, err := buffered.ReadSlice('\n')
		if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, bufio.ErrBufferFull) {
			return "", err
		}
		r = bytes.NewReader(line)
	}
	text, err := Secret(r)
	line, _, _ := strings.Cut(text, "\n")
	return strings.TrimRight(line, "\r"), err
}

// normalize returns content as UTF-8 with LF line ends and without byte-order marks.
func normalize(content []byte) ([]byte, error) {
	text, err := decode(content)
	if err != nil {
		return nil, err
	}
	// Concatenated files have a mark at the start of each part.
	for _, lineEnd := range []string{"\r\n", "\r", "\n" + byteOrderMark} {
		if bytes.Contains(text, []byte(lineEnd)) {
			text = bytes.ReplaceAll(text, []byte(lineEnd), []byte("\n"))
		}
	}
	return text, nil
}

// decode removes a byte-order mark and converts UTF-16 to UTF-8. Content without a mark is returned as it is.
func decode(content []byte) ([]byte, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	// The decoder replaces what it cannot read, and turns UTF-32 into NULs. A password must not change unnoticed.
	wasUTF16 := !bytes.HasSuffix(content, text)
	if err != nil || wasUTF16 && bytes.ContainsAny(text, "\ufffd\x00") {
		return nil, errors.New("the file starts like UTF-16 but is not valid UTF-16; save it as UTF-8")
	}
	return text, nil
}

// checkText rejects binary files and legacy encodings with a line number, which the YAML parser does not give.
func checkText(text []byte) error {
	number := 0
	for line := range bytes.Lines(text) {
		number++
		if !utf8.Valid(line) {
			return fmt.Errorf("line %d: not valid UTF-8; save the file as UTF-8", number)
		}
		for _, b := range line {
			if b < ' ' && b != '\t' && b != '\n' {
				return fmt.Errorf("line %d: control character %U is not allowed; save the file as UTF-8 text", number, b)
			}
		}
	}
	return nil
}
