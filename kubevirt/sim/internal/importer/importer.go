package importer

import (
	"context"
	"crypto/md5"  //nolint:gosec // a checksum that CDI offers
	"crypto/sha1" //nolint:gosec // a checksum that CDI offers
	"crypto/sha256"
	"crypto/sha512"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/utils/clock"
)

// Errors that CDI handles specially.
var (
	// ErrChecksum fails the import permanently.
	ErrChecksum = errors.New("checksum mismatch")
	// ErrTooSmall is retried forever, like all other errors.
	ErrTooSmall = errors.New("DataVolume too small to contain image")
)

const (
	// HeadSize is the number of leading bytes retained from an image.
	HeadSize = 1024
	// readsPerSecond applies to throttled downloads.
	readsPerSecond = 5
	// unknownProgress is reported if the image size is unknown.
	unknownProgress = "N/A"
)

// Image summarizes a downloaded image.
type Image struct {
	Size   int64
	SHA256 string // hexadecimal
	Head   []byte // the first KiB at most
}

// Import is one download attempt.
type Import struct {
	Source Source
	// Limit is the volume's capacity in bytes.
	Limit int64
	// Rate limits the download, in bytes per second. Zero means no limit.
	Rate int64
	// Clock is used for throttling.
	Clock clock.Clock

	read, total atomic.Int64
}

// Run downloads the image until it is complete or ctx is done.
func (i *Import) Run(ctx context.Context) (Image, error) {
	checksum, want, err := i.Source.parseChecksum()
	if err != nil {
		return Image{}, err
	}
	resp, client, err := i.Source.open(ctx)
	if err != nil {
		return Image{}, err
	}
	defer client.CloseIdleConnections()
	defer func() { _ = resp.Body.Close() }()
	if resp.ContentLength > i.Limit {
		return Image{}, ErrTooSmall
	}
	i.total.Store(resp.ContentLength)
	image, err := i.Receive(ctx, io.TeeReader(resp.Body, checksum))
	if err != nil {
		return Image{}, fmt.Errorf("Unable to transfer source data to scratch space: %w", err) //nolint:staticcheck // CDI's text
	}
	if got := hex.EncodeToString(checksum.Sum(nil)); want != "" && !strings.EqualFold(got, want) {
		return Image{}, fmt.Errorf("%w: expected %s, got %s", ErrChecksum, want, got)
	}
	return image, nil
}

// Receive reads an image to its end, within the limit and the rate. It does not use Source.
func (i *Import) Receive(ctx context.Context, body io.Reader) (Image, error) {
	sum, head := sha256.New(), &headWriter{}
	if _, err := io.Copy(io.MultiWriter(sum, head), &throttledReader{i, ctx, body, i.Clock.Now()}); err != nil {
		return Image{}, err
	}
	return Image{Size: i.read.Load(), SHA256: hex.EncodeToString(sum.Sum(nil)), Head: head.bytes}, nil
}

// BytesRead returns the number of bytes downloaded so far.
func (i *Import) BytesRead() int64 { return i.read.Load() }

// Progress returns the progress in CDI's format: "12.34%" or "N/A".
func (i *Import) Progress() string {
	if total := i.total.Load(); total > 0 {
		return fmt.Sprintf("%.2f%%", 100*float64(i.read.Load())/float64(total))
	}
	return unknownProgress
}

// parseChecksum returns the hash to compute and its expected value, which is empty if there is no checksum.
func (s Source) parseChecksum() (hash.Hash, string, error) {
	algorithm, want, _ := strings.Cut(s.Checksum, ":")
	switch {
	case s.Checksum == "", algorithm == "sha256":
		return sha256.New(), want, nil
	case algorithm == "md5":
		return md5.New(), want, nil //nolint:gosec // as above
	case algorithm == "sha1":
		return sha1.New(), want, nil //nolint:gosec // as above
	case algorithm == "sha512":
		return sha512.New(), want, nil
	}
	return nil, "", fmt.Errorf("unsupported checksum %q", s.Checksum)
}

type headWriter struct{ bytes []byte }

func (h *headWriter) Write(b []byte) (int, error) {
	h.bytes = append(h.bytes, b[:min(len(b), HeadSize-len(h.bytes))]...)
	return len(b), nil
}

type throttledReader struct {
	*Import
	ctx   context.Context //nolint:containedctx // the reader lives for a single download
	body  io.Reader
	start time.Time
}

func (p *throttledReader) Read(b []byte) (int, error) {
	if p.ctx.Err() != nil {
		return 0, context.Cause(p.ctx)
	}
	if p.Rate > 0 {
		b = b[:min(int64(len(b)), p.Rate/readsPerSecond+1)]
		due := p.start.Add(time.Duration(float64(p.read.Load()) / float64(p.Rate) * float64(time.Second)))
		if wait := due.Sub(p.Clock.Now()); wait > 0 {
			select {
			case <-p.Clock.After(wait):
			case <-p.ctx.Done():
				return 0, context.Cause(p.ctx)
			}
		}
	}
	n, err := p.body.Read(b)
	if p.read.Add(int64(n)) > p.Limit {
		return n, ErrTooSmall
	}
	return n, err
}
