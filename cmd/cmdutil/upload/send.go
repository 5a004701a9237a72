package upload

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	uploadv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/upload/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/trace"
)

const (
	// maxAttempts spans 16 seconds of pauses. A volume is UploadReady before its pod's Service routes traffic.
	maxAttempts = 7
	// maxFailedReads spans a minute, for a restart of the API server or a volume that is yet to be created.
	maxFailedReads = 240
)

// Send waits until the DataVolume accepts data, for as long as ctx allows, and uploads the file. It returns nil once
// CDI has stored it, or if the volume has already succeeded.
//
// After a transient failure it starts again from the first byte. progress, which may be nil, gets the bytes sent in
// the current attempt, from another goroutine.
func (c *Client) Send(ctx context.Context, volume string, file *File, progress func(sent int64)) error {
	if progress == nil {
		progress = func(int64) {}
	}
	if err := c.send(ctx, volume, file, progress); err != nil {
		return fmt.Errorf("cannot upload %q: %w", file.Name(), err)
	}
	return nil
}

func (c *Client) send(ctx context.Context, volume string, file *File, progress func(sent int64)) error {
	for attempt := 1; ; attempt++ {
		phase, err := c.awaitVolume(ctx, volume, attempt > 1)
		if err != nil || phase == cdiv1.Succeeded {
			return err
		}
		err = c.post(ctx, volume, &reader{file: file, progress: progress})
		if err == nil {
			return nil
		}
		// The transport may report the connection that it has closed instead of the reader's error.
		if changed := file.checkUnchanged(); changed != nil {
			return changed
		}
		if attempt == maxAttempts || isPermanent(err) {
			return err
		}
		if err := cmdutil.Sleep(ctx, c.pause<<(attempt-1)); err != nil {
			return err
		}
	}
}

// awaitVolume returns UploadReady or Succeeded. A missing volume is waited for, unless it has been seen before.
func (c *Client) awaitVolume(ctx context.Context, name string, seen bool) (cdiv1.DataVolumePhase, error) {
	failedReads := 0
	for {
		var volume cdiv1.DataVolume
		err := call(ctx, c.api.Get().AbsPath(cdiPath).Namespace(c.namespace).Resource("datavolumes").Name(name), &volume)
		phase := volume.Status.Phase
		switch {
		case seen && apierrors.IsNotFound(err), volume.DeletionTimestamp != nil:
			return "", fmt.Errorf("the DataVolume %s has been deleted", name)
		case err != nil:
			failedReads++
			if failedReads == maxFailedReads || isPermanent(err) {
				return "", err
			}
		case !isUpload(&volume):
			return "", fmt.Errorf("the DataVolume %s does not take uploads", name)
		case phase == cdiv1.Failed:
			return "", fmt.Errorf("the DataVolume %s has failed", name)
		case phase == cdiv1.UploadReady, phase == cdiv1.Succeeded:
			return phase, nil
		default:
			seen = true
			failedReads = 0
		}
		if err := cmdutil.Sleep(ctx, c.pause); err != nil {
			return "", err
		}
	}
}

func isUpload(volume *cdiv1.DataVolume) bool {
	return volume.Spec.Source != nil && volume.Spec.Source.Upload != nil
}

// token is called for each attempt, because a token expires after five minutes.
func (c *Client) token(ctx context.Context, volume string) (string, error) {
	version := uploadv1.SchemeGroupVersion.String()
	token := uploadv1.UploadTokenRequest{
		TypeMeta:   metav1.TypeMeta{APIVersion: version, Kind: "UploadTokenRequest"},
		ObjectMeta: metav1.ObjectMeta{Name: volume, Namespace: c.namespace},
		Spec:       uploadv1.UploadTokenRequestSpec{PvcName: volume},
	}
	body, err := json.Marshal(token)
	if err != nil {
		return "", err
	}
	request := c.api.Post().AbsPath("/apis", version).Namespace(c.namespace).Resource("uploadtokenrequests")
	if err := call(ctx, request.SetHeader("Content-Type", "application/json").Body(body), &token); err != nil {
		return "", fmt.Errorf("cannot get an upload token: %w", err)
	}
	return token.Status.Token, nil
}

func (c *Client) post(ctx context.Context, volume string, body *reader) error {
	token, err := c.token(ctx, volume)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, c.proxy.url, body)
	if err != nil {
		return err
	}
	request.ContentLength = body.file.Size()
	request.Header.Set("Authorization", "Bearer "+token)
	request.Header.Set("Content-Type", "application/octet-stream")
	response, err := trace.Transport(c.proxy.transport).RoundTrip(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode == http.StatusOK {
		return nil
	}
	message, _ := io.ReadAll(io.LimitReader(response.Body, 512))
	return &proxyError{status: response.StatusCode, message: text.Printable(html.UnescapeString(string(message)))}
}

// proxyError is an answer of the upload proxy, or of an Ingress in front of it.
type proxyError struct {
	status  int
	message string
}

func (e *proxyError) Error() string {
	summary := fmt.Sprintf("CDI's upload proxy answered %d %s", e.status, http.StatusText(e.status))
	if e.status == http.StatusRequestEntityTooLarge {
		return summary + "; raise the limit on request bodies of the Ingress in front of it"
	}
	if e.message == "" {
		return summary
	}
	return summary + ": " + e.message
}

func isPermanent(err error) bool {
	if answer, ok := errors.AsType[*proxyError](err); ok {
		// 409 means that an attempt whose answer was lost has succeeded, which the volume will soon show.
		return answer.status < http.StatusBadGateway && answer.status != http.StatusConflict
	}
	return apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err)
}
