package imagesource

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
)

// Image is an image on its way.
type Image struct {
	// Size in bytes; -1 when the source does not say it.
	Size   int64
	reader *bufio.Reader
	body   io.Closer
	idle   func()
}

// Open asks the source for its image, which is read until ctx ends; the caller closes it. An [Unusable] is definite, as
// for an image that would have to be unpacked or converted first.
func (p *Prober) Open(ctx context.Context, s Source) (*Image, error) {
	u, err := p.Policy.parse(s.URL)
	if err != nil {
		return nil, err
	}
	if err := p.resolve(ctx, u.Hostname()); err != nil {
		return nil, err
	}
	client, closeIdle := p.client(s)
	image, err := open(ctx, client, s)
	if err != nil {
		closeIdle()
		return nil, scrubbed(err)
	}
	image.idle = closeIdle
	return image, nil
}

func open(ctx context.Context, client *http.Client, s Source) (*Image, error) {
	request, err := s.request(ctx, http.MethodGet)
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err //nolint:wrapcheck // scrubbed by the caller
	}
	image := &Image{Size: response.ContentLength, reader: bufio.NewReaderSize(response.Body, looked), body: response.Body}
	err = judge(response.StatusCode)
	if err == nil {
		begin, _ := image.reader.Peek(looked) // an error comes again with what is read
		err = raw(begin)
	}
	if err != nil {
		_ = response.Body.Close() // the image is not wanted
		return nil, err
	}
	return image, nil
}

// judge is the error of a status; nil when there is an image.
func judge(status int) error {
	switch status {
	case http.StatusOK, http.StatusPartialContent:
		return nil
	case http.StatusNotFound, http.StatusGone:
		return unusable("The source has no such image: it answers %d.", status)
	default:
		return fmt.Errorf("the source answers %d", status)
	}
}

// formats are the first bytes of what is no image of a disc or disk as it is.
var formats = map[string]string{
	"\x1f\x8b": "gzip", "\xfd7zXZ\x00": "xz", "\x28\xb5\x2f\xfd": "zstd", "QFI\xfb": "qcow2", "KDMV": "VMDK", "vhdxfile": "VHDX",
}

// raw is the error of an image that cannot be written as it comes.
func raw(begin []byte) error {
	if isPage(begin) {
		return unusable("The source answers with a web page, not with an image.")
	}
	if format := formatOf(begin); format != "" {
		return unusable("The image is %s; without verification of the source only raw images are imported, as ISO.", format)
	}
	return nil
}

// formatOf names the format of an image by its first bytes. It returns "" for a raw image.
func formatOf(begin []byte) string {
	for magic, format := range formats {
		if bytes.HasPrefix(begin, []byte(magic)) {
			return format
		}
	}
	return ""
}

// Read is part of io.Reader.
func (i *Image) Read(b []byte) (int, error) {
	n, err := i.reader.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		err = scrubbed(err)
	}
	return n, err //nolint:wrapcheck // io.EOF has to stay as it is
}

// Close ends the connection.
func (i *Image) Close() error {
	err := i.body.Close()
	i.idle()
	return err //nolint:wrapcheck // nobody looks at it
}

// scrubbed keeps a definite error and takes what is secret out of any other.
func scrubbed(err error) error {
	if definite := (*Unusable)(nil); errors.As(err, &definite) {
		return definite
	}
	return errors.New(Scrub(err.Error()))
}
