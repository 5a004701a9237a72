package imagesource

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
)

// Image is a download in progress.
type Image struct {
	// Size is in bytes, or -1 if unknown.
	Size      int64
	reader    *bufio.Reader
	body      io.Closer
	closeIdle func()
}

// Open starts a download that lasts until ctx ends. The caller closes the image. Permanent failures, such as an image
// that needs unpacking or conversion, are an [Unusable].
func (p *Prober) Open(ctx context.Context, s Source) (*Image, error) {
	if err := p.checkSource(ctx, s); err != nil {
		return nil, err
	}
	client, closeIdle := p.newClient(s)
	image, err := open(ctx, client, s)
	if err != nil {
		closeIdle()
		return nil, scrubError(err)
	}
	image.closeIdle = closeIdle
	return image, nil
}

func open(ctx context.Context, client *http.Client, s Source) (*Image, error) {
	request, err := s.newRequest(ctx, http.MethodGet)
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	image := &Image{Size: response.ContentLength, reader: bufio.NewReaderSize(response.Body, sniffLength), body: response.Body}
	err = checkStatus(response.StatusCode)
	if isPart(response) {
		err = unusable("The source sent only a part of the image, although all of it was requested.")
	}
	if err == nil {
		prefix, _ := image.reader.Peek(sniffLength) // the next Read reports any error
		err = cmp.Or(checkNotText(response.Header, prefix), checkRaw(prefix))
	}
	if err != nil {
		_ = response.Body.Close()
		return nil, err
	}
	return image, nil
}

// isPart reports whether a response to a request without a range has less than the whole image.
func isPart(response *http.Response) bool {
	if response.StatusCode != http.StatusPartialContent {
		return false
	}
	contentRange := response.Header.Get("Content-Range")
	total := parseTotalSize(contentRange)
	return total > 0 && contentRange != fmt.Sprintf("bytes 0-%d/%d", total-1, total)
}

// checkStatus returns nil if the status announces an image. The server parses its messages from importer pods.
func checkStatus(status int) error {
	switch status {
	case http.StatusOK, http.StatusPartialContent:
		return nil
	case http.StatusNotFound, http.StatusGone:
		return unusable("The source has no such image: expected HTTP status 200, got %d.", status)
	default:
		return fmt.Errorf("expected HTTP status 200, got %d", status)
	}
}

// formats maps magic bytes to the formats that are not raw.
var formats = map[string]string{
	"\x1f\x8b": "gzip", "\xfd7zXZ\x00": "xz", "\x28\xb5\x2f\xfd": "zstd", "QFI\xfb": "qcow2", "KDMV": "VMDK", "vhdxfile": "VHDX",
}

// checkRaw rejects content that cannot be written to a volume unchanged.
func checkRaw(prefix []byte) error {
	if format := detectFormat(prefix); format != "" {
		return unusable("The image is %s. Without certificate verification, only raw images such as ISOs can be imported.", format)
	}
	return nil
}

// detectFormat returns the format of an image by its first bytes, or "" if it is raw.
func detectFormat(prefix []byte) string {
	for magic, format := range formats {
		if bytes.HasPrefix(prefix, []byte(magic)) {
			return format
		}
	}
	return ""
}

// Read implements io.Reader.
func (i *Image) Read(b []byte) (int, error) {
	n, err := i.reader.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		err = scrubError(err)
	}
	return n, err
}

// Close closes the connection.
func (i *Image) Close() error {
	err := i.body.Close()
	i.closeIdle()
	return err
}

// scrubError returns an [Unusable] or a certificate error, which have no URL, and applies [Scrub] to any other error.
// A timeout wraps [ErrTimeout].
func scrubError(err error) error {
	if permanent := (*Unusable)(nil); errors.As(err, &permanent) {
		return permanent
	}
	if rejected, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		return rejected
	}
	if timeout, ok := errors.AsType[net.Error](err); ok && timeout.Timeout() {
		return fmt.Errorf("%w (%s)", ErrTimeout, Scrub(err.Error()))
	}
	return errors.New(Scrub(err.Error()))
}
