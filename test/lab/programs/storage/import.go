package storage

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strconv"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

const (
	progressPeriod = 500 * time.Millisecond
	// maxBackOff is the longest delay between attempts, as a multiple of the first: 5 minutes with the kubelet's 10 seconds.
	maxBackOff = 30
)

// importHTTP retries the download until it succeeds, the checksum mismatches or ctx is done. It backs off as the
// kubelet does for an importer pod. Each attempt changes the VM's status, and a VM that never stops changing would fail
// every write that has a resourceVersion precondition on a busy machine.
func (c *CDI) importHTTP(ctx context.Context, dv *unstructured.Unstructured, pvc *corev1.PersistentVolumeClaim, src map[string]any) {
	for delay := c.retry; ; delay = min(2*delay, maxBackOff*c.retry) {
		c.reportStatus(ctx, dv, func(s status) {
			s["phase"], s["claimName"] = "ImportInProgress", pvc.Name
			if s["restartCount"] == nil {
				s["restartCount"] = int64(0)
			}
			s.setCondition("Bound", "True", "Bound", fmt.Sprintf("PVC %s Bound", pvc.Name))
			s.setCondition("Ready", "False", "TransferRunning", "")
			s.setCondition("Running", "True", "Pod is running", "")
		})
		annotations, err := c.download(ctx, dv, pvc, src)
		if err == nil {
			err = c.completeImport(ctx, dv, pvc, annotations)
		}
		if err == nil || ctx.Err() != nil {
			return
		}
		slog.Info("import failed", "datavolume", dv.GetNamespace()+"/"+dv.GetName(), "err", err)
		if errors.Is(err, errChecksum) {
			c.reportStatus(ctx, dv, func(s status) {
				s["phase"] = "Failed"
				s.setCondition("Ready", "False", "Error", err.Error())
				s.setCondition("Running", "False", "Error", err.Error())
			})
			return
		}
		c.reportStatus(ctx, dv, func(s status) {
			restarts, _ := s["restartCount"].(int64)
			s["restartCount"], s["progress"] = restarts+1, "N/A"
			s.setCondition("Ready", "False", "", "")
			s.setCondition("Running", "False", "Error", err.Error())
		})
		select {
		case <-ctx.Done():
			return
		case <-time.After(delay):
		}
	}
}

// reportStatus updates the status and only logs errors, because the next update supersedes this one.
func (c *CDI) reportStatus(ctx context.Context, dv *unstructured.Unstructured, edit func(status)) {
	if err := c.updateStatus(ctx, dv, edit); err != nil && ctx.Err() == nil {
		slog.Warn("failed to update DataVolume status", "datavolume", dv.GetNamespace()+"/"+dv.GetName(), "err", err)
	}
}

// download fetches the image and returns the annotations for its PVC. Error messages match CDI's.
func (c *CDI) download(ctx context.Context, dv *unstructured.Unstructured, pvc *corev1.PersistentVolumeClaim, src map[string]any) (map[string]string, error) {
	client, request, err := c.newRequest(ctx, dv.GetNamespace(), src)
	if err != nil {
		return nil, err
	}
	defer client.CloseIdleConnections()
	response, err := client.Do(request)
	if err != nil {
		return nil, fmt.Errorf("Unable to connect to http data source: HTTP request errored: %w", err) //nolint:staticcheck // CDI's text
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("Unable to connect to http data source: expected status code 200, got %d. Status: %s", //nolint:staticcheck // CDI's text
			response.StatusCode, response.Status)
	}
	content, err := newImageWriter(pvc, src)
	if err != nil {
		return nil, err
	}
	if response.ContentLength > content.limit {
		return nil, errTooSmall
	}
	rate, _ := strconv.ParseInt(dv.GetAnnotations()[guest.KeyImportRate], 10, 64)
	body := &throttledReader{body: response.Body, rate: rate, start: time.Now()}
	stop := c.reportProgress(ctx, dv, body, response.ContentLength)
	_, err = io.Copy(content, body)
	stop()
	if err != nil {
		return nil, fmt.Errorf("Unable to transfer source data to scratch space: %w", err) //nolint:staticcheck // CDI's text
	}
	return content.annotations()
}

// reportProgress updates the progress periodically until stop is called.
func (c *CDI) reportProgress(ctx context.Context, dv *unstructured.Unstructured, m *throttledReader, total int64) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		tick := time.NewTicker(progressPeriod)
		defer tick.Stop()
		for {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
			if total > 0 {
				percent := fmt.Sprintf("%.2f%%", 100*float64(m.read.Load())/float64(total))
				c.reportStatus(ctx, dv, func(s status) { s["progress"] = percent })
			}
		}
	}()
	return func() {
		cancel()
		<-done
	}
}

// throttledReader counts bytes and limits reads to rate bytes per second. A rate of 0 means no limit.
type throttledReader struct {
	body  io.Reader
	rate  int64
	start time.Time
	read  atomic.Int64
}

func (m *throttledReader) Read(p []byte) (int, error) {
	if m.rate > 0 {
		p = p[:min(int64(len(p)), m.rate/5+1)]
		due := m.start.Add(time.Duration(float64(m.read.Load()) / float64(m.rate) * float64(time.Second)))
		time.Sleep(time.Until(due))
	}
	n, err := m.body.Read(p)
	m.read.Add(int64(n))
	return n, err
}
