package portforward

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/streaming/pkg/httpstream"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// reportTimeout is how long the kubelet's report of an error may follow the end of the data.
const reportTimeout = time.Second

// conn is one end of a pipe whose other end is copied to and from the pod. Unlike a stream, a pipe has deadlines
// that leave it usable, and a Close that never blocks.
type conn struct {
	net.Conn
	failure atomic.Pointer[error]
}

// newConn opens the pair of streams that make up a forwarded connection. The tunnel is closed when either side ends it.
func newConn(tunnel httpstream.Connection, port int32) (net.Conn, error) {
	// Each stream takes a round trip to open. The kubelet pairs them by their request ID, in whichever order they arrive.
	var reports, data httpstream.Stream
	err := parallel.Do(
		func() (err error) {
			reports, err = tunnel.CreateStream(streamHeader(corev1.StreamTypeError, port))
			return err
		},
		func() (err error) {
			data, err = tunnel.CreateStream(streamHeader(corev1.StreamTypeData, port))
			return err
		},
	)
	if err != nil {
		return nil, err
	}
	_ = reports.Close() // only for writing
	near, far := net.Pipe()
	c := &conn{Conn: near}
	go func() {
		_, _ = io.Copy(data, far)
		_ = data.Close()
		// If the pod has stopped reading, its answer may still be on the way.
		_, _ = io.Copy(io.Discard, far)
		_ = tunnel.Close()
	}()
	go func() {
		c.receive(far, data, reports)
		_ = far.Close()
		_ = tunnel.Close()
	}()
	return c, nil
}

func streamHeader(streamType string, port int32) http.Header {
	header := http.Header{}
	header.Set(corev1.StreamType, streamType)
	header.Set(corev1.PortHeader, strconv.Itoa(int(port)))
	header.Set(corev1.PortForwardRequestIDHeader, "0")
	return header
}

// receive copies the pod's data until it ends, and then records the kubelet's reason, if there is one.
func (c *conn) receive(to io.Writer, data, reports io.Reader) {
	reported := make(chan []byte, 1)
	go func() {
		report, _ := io.ReadAll(io.LimitReader(reports, 4096))
		reported <- report
	}()
	_, _ = io.Copy(to, data)
	select {
	case report := <-reported:
		if len(report) > 0 {
			c.failure.Store(new(fmt.Errorf("port forwarding failed: %s", text.Printable(string(report)))))
		}
	case <-time.After(reportTimeout):
	}
}

func (c *conn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	return n, c.explain(err)
}

func (c *conn) Write(p []byte) (int, error) {
	n, err := c.Conn.Write(p)
	return n, c.explain(err)
}

func (c *conn) explain(err error) error {
	if failure := c.failure.Load(); err != nil && failure != nil {
		return *failure
	}
	return err
}
