package members

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	requestTimeout   = time.Minute
	maxResponseBytes = 1 << 20
)

func newClient(config *tls.Config) *http.Client {
	return &http.Client{
		Transport: &http.Transport{TLSClientConfig: config, Proxy: http.ProxyFromEnvironment}, Timeout: requestTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }, // a redirect would turn a POST into a GET
	}
}

// bmc is a Redfish client with one member's credentials.
type bmc struct {
	*Member
	client *http.Client
}

// resource holds the fields read from a system, CD drive, task or error response.
type resource struct {
	PowerState    redfish.PowerState
	LastResetTime string
	Boot          struct{ BootSourceOverrideEnabled string }
	Status        struct{ Conditions messages }

	Image    string
	Inserted bool

	// TaskMonitor is empty when there is nothing to wait for.
	TaskMonitor     string
	PercentComplete int
	Messages        messages

	Error struct{ Message string }
}

type messages []struct{ Message string }

func (m messages) appendTo(text string) string {
	parts := []string{text}
	for _, entry := range m {
		parts = append(parts, entry.Message)
	}
	return strings.Join(parts, ": ")
}

type statusError struct {
	status  int
	message string
}

func (r statusError) Error() string {
	return strings.TrimSuffix(fmt.Sprintf("BMC returned %d %s: %s", r.status, http.StatusText(r.status), r.message), ": ")
}

// isPermanent reports whether the BMC rejected the request, so that retrying is pointless.
func isPermanent(err error) bool {
	r, ok := errors.AsType[statusError](err)
	return ok && r.status < http.StatusInternalServerError && r.status != http.StatusTooManyRequests
}

type object map[string]any

// send sends one request, always to the member's BMC host.
func (b bmc) send(ctx context.Context, method, path string, body object) (resource, error) {
	var text bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&text).Encode(body); err != nil {
			return resource{}, err
		}
	}
	target := *b.system
	target.Path = path
	request, err := http.NewRequestWithContext(ctx, method, target.String(), &text)
	if err != nil {
		return resource{}, err
	}
	request.SetBasicAuth(b.Username, b.Password)
	request.Header.Set("Content-Type", "application/json")
	response, err := b.client.Do(request)
	if err != nil {
		return resource{}, err
	}
	defer func() { _ = response.Body.Close() }()
	return decodeResponse(response)
}

func decodeResponse(response *http.Response) (res resource, err error) {
	err = json.NewDecoder(io.LimitReader(response.Body, maxResponseBytes)).Decode(&res)
	switch {
	case response.StatusCode >= http.StatusMultipleChoices:
		return res, statusError{response.StatusCode, res.Error.Message}
	case err != nil && response.StatusCode != http.StatusNoContent:
		return res, fmt.Errorf("invalid Redfish response: %w", err)
	default:
		return res, nil
	}
}

// readSystem names the flags that can fix a failure to connect.
func (b bmc) readSystem(ctx context.Context) (resource, error) {
	system, err := b.send(ctx, http.MethodGet, b.system.Path, nil)
	switch {
	case errors.As(err, new(*tls.CertificateVerificationError)):
		err = fmt.Errorf("%w (see --ca-file and --insecure)", err)
	case errors.As(err, new(*net.OpError)):
		err = fmt.Errorf("%w (see --bmc-url)", err)
	}
	return system, err
}

func (b bmc) drivePath() string { return b.system.Path + "/VirtualMedia/Cd" }

// readSystemAndImage returns an empty image unless one is inserted.
func (b bmc) readSystemAndImage(ctx context.Context) (system resource, image string, err error) {
	if system, err = b.readSystem(ctx); err != nil {
		return system, "", err
	}
	drive, err := b.send(ctx, http.MethodGet, b.drivePath(), nil)
	if err != nil || !drive.Inserted {
		return system, "", err
	}
	return system, drive.Image, nil
}

// insertMedia inserts the image into the CD drive, ejecting any other.
func (b bmc) insertMedia(ctx context.Context, image string) (resource, error) {
	action := b.drivePath() + "/Actions/VirtualMedia.InsertMedia"
	res, err := b.send(ctx, http.MethodPost, action, object{"Image": image})
	if r, _ := errors.AsType[statusError](err); r.status != http.StatusConflict {
		return res, err
	}
	if err := b.ejectMedia(ctx); err != nil {
		return resource{}, err
	}
	return b.send(ctx, http.MethodPost, action, object{"Image": image})
}

func (b bmc) ejectMedia(ctx context.Context) error {
	_, err := b.send(ctx, http.MethodPost, b.drivePath()+"/Actions/VirtualMedia.EjectMedia", object{})
	return err
}

func (b bmc) setBootOverride(ctx context.Context, enabled redfish.BootOverrideEnabled, target redfish.BootSource) error {
	_, err := b.send(ctx, http.MethodPatch, b.system.Path, object{"Boot": object{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}})
	return err
}

func (b bmc) reset(ctx context.Context, resetType redfish.ResetType) (resource, error) {
	return b.send(ctx, http.MethodPost, b.system.Path+"/Actions/ComputerSystem.Reset", object{"ResetType": resetType})
}
