package imagesource

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// maxSkipped is how much is downloaded to reach an offset on a server that ignores ranges.
const maxSkipped = 16 << 20

// Reader reads parts of the source until ctx ends, with one request each. It returns [io.EOF] only if the image is known
// to end.
func (p *Prober) Reader(ctx context.Context, s Source) io.ReaderAt {
	return readerAt(func(b []byte, offset int64) (int, error) { return p.readAt(ctx, s, b, offset) })
}

type readerAt func(b []byte, offset int64) (int, error)

func (f readerAt) ReadAt(b []byte, offset int64) (int, error) { return f(b, offset) }

func (p *Prober) readAt(ctx context.Context, s Source, b []byte, offset int64) (int, error) {
	response, err := p.getRange(ctx, s, offset, len(b))
	if err != nil {
		return 0, scrubError(err)
	}
	defer func() { _ = response.Body.Close() }()
	return readBody(response, b, offset)
}

// readBody reads the image at the offset from the response to a request for that range.
func readBody(response *http.Response, b []byte, offset int64) (int, error) {
	if err := seek(response, offset); err != nil {
		return 0, scrubError(err)
	}
	// Unlike io.ReadFull, this tells the end of the body from a broken connection.
	content, err := io.ReadAll(io.LimitReader(response.Body, int64(len(b))))
	n := copy(b, content)
	total := parseTotalSize(response.Header.Get("Content-Range"))
	switch {
	case err != nil:
		return n, scrubError(err)
	case n == len(b):
		return n, nil
	case response.StatusCode == http.StatusPartialContent && offset+int64(n) != total:
		return n, io.ErrUnexpectedEOF
	default:
		return n, io.EOF
	}
}

func (p *Prober) getRange(ctx context.Context, s Source, offset int64, length int) (*http.Response, error) {
	if err := p.checkSource(ctx, s); err != nil {
		return nil, err
	}
	request, err := s.newRequest(ctx, http.MethodGet)
	if err != nil {
		return nil, err
	}
	setRange(request, offset, length)
	client, closeIdle := p.newClient(s)
	defer closeIdle()
	return client.Do(request)
}

func setRange(request *http.Request, offset int64, length int) {
	request.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", offset, offset+int64(length)-1))
}

// seek advances the response's body to the offset.
func seek(response *http.Response, offset int64) error {
	if err := checkStatus(response.StatusCode); err != nil {
		return err
	}
	if response.StatusCode == http.StatusPartialContent {
		if !strings.HasPrefix(response.Header.Get("Content-Range"), fmt.Sprintf("bytes %d-", offset)) {
			return errors.New("the source has sent another range")
		}
		return nil
	}
	if offset > maxSkipped {
		return errors.New("the source does not support ranges")
	}
	_, err := io.CopyN(io.Discard, response.Body, offset)
	return err
}
