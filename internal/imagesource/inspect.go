package imagesource

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
)

// ErrTimeout is the failure of a source that may only be slow.
var ErrTimeout = errors.New("the source did not respond in time")

// ErrNoPassword is the failure of a source that has rejected a user name without a password. It is no [Unusable], because a
// client that writes back an inserted medium has no password to send, and needs no import.
var ErrNoPassword = errors.New("the source requires a password")

// Inspection is what a source has shown. After an error, it holds what was learned until then.
type Inspection struct {
	Found
	// Foreign is the first URL among the redirects that must not get the login, or "".
	Foreign string
	// Pending is true if the source has not shown where its redirects end, because it was unreachable, slow or busy.
	Pending bool
	// Slow is true if the source, or a proxy, has accepted a connection, but was too slow or too busy to respond.
	Slow bool
	// ISO is set only by [Prober.InspectISO].
	ISO iso.Image

	head  []byte
	final Source
}

// Inspect reads the status, size, redirects and format of an image from one ranged GET. Its errors are those of
// [Prober.Probe].
func (p *Prober) Inspect(ctx context.Context, s Source) (Inspection, error) {
	return p.inspect(ctx, s, sniffLength)
}

// InspectISO is [Prober.Inspect] for an image that must boot, so a defect is an [Unusable]. Any other error says why the check
// is incomplete. Only sectors beyond the volume descriptors take further requests, which skip the redirects.
func (p *Prober) InspectISO(ctx context.Context, s Source) (Inspection, error) {
	seen, err := p.inspect(ctx, s, iso.HeadSize)
	if err != nil {
		return seen, err
	}
	var readErr error
	sectors := readerAt(func(b []byte, offset int64) (int, error) {
		if offset+int64(len(b)) <= iso.HeadSize {
			return bytes.NewReader(seen.head).ReadAt(b, offset)
		}
		n, err := p.readAt(ctx, seen.final, b, offset)
		readErr = cmp.Or(readErr, err)
		return n, err
	})
	seen.ISO, err = iso.Inspect(sectors, max(seen.Size, seen.PackedSize))
	if defect, ok := errors.AsType[iso.Defect](err); ok {
		return seen, new(Unusable(defect))
	}
	return seen, cmp.Or(err, readErr, seen.ISO.Doubt())
}

func (p *Prober) inspect(ctx context.Context, s Source, length int) (seen Inspection, err error) {
	if err := p.checkSource(ctx, s); err != nil {
		return seen, err
	}
	client, closeIdle := p.newClient(s)
	defer closeIdle()
	onForeignRedirect(client, func(target string) error {
		seen.Foreign = cmp.Or(seen.Foreign, target)
		return nil
	})
	var connected atomic.Bool // a dial may outlive its request
	trace := &httptrace.ClientTrace{ConnectDone: func(_, _ string, err error) { connected.CompareAndSwap(false, err == nil) }}
	err = seen.read(httptrace.WithClientTrace(ctx, trace), client, s, length)
	seen.Slow = seen.Slow && connected.Load()
	return seen, err
}

func (seen *Inspection) read(ctx context.Context, client *http.Client, s Source, length int) error {
	response, err := fetch(ctx, client, s, length)
	if isWithoutTLS(err) {
		return unusable("The source does not use TLS on that port. Begin the URL with http: or use another port.")
	}
	if err != nil {
		err = scrubError(err)
		seen.Pending = true
		seen.Slow = errors.Is(err, ErrTimeout)
		return err
	}
	seen.Pending = response.isBusy()
	seen.Slow = response.isBusy()
	if err := response.check(s); err != nil {
		return err
	}
	if len(response.prefix) == 0 && errors.Is(response.bodyErr, ErrTimeout) {
		return ErrTimeout // the size may be that of a compressed image
	}
	seen.head = response.prefix
	seen.final = response.finalSource(s)
	size := response.size()
	if size == 0 {
		size = fetchSize(ctx, client, seen.final)
	}
	if size == 0 && ctx.Err() != nil {
		return scrubError(ctx.Err()) // without the size, the fingerprint would look like that of another image
	}
	seen.Found = response.found(size)
	if isCompressed(s.URL) {
		seen.Found = seen.packed()
	}
	return response.bodyErr
}
