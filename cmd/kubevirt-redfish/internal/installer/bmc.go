package installer

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	requestTimeout = time.Minute
	// longestAnswer is in bytes.
	longestAnswer = 1 << 20
)

func newClient(config *tls.Config) *http.Client {
	return &http.Client{
		Transport: &http.Transport{TLSClientConfig: config, Proxy: http.ProxyFromEnvironment}, Timeout: requestTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }, // it would make a GET of an action
	}
}

// bmc is the Redfish service as one member's credentials open it.
type bmc struct {
	*Member
	client *http.Client
}

// answer is what is read of a system, a task or an error.
type answer struct {
	PowerState redfish.PowerState
	Boot       struct{ BootSourceOverrideEnabled string }
	Status     struct{ Conditions messages }

	// TaskMonitor is empty when there is nothing to wait for.
	TaskMonitor     string
	PercentComplete int
	Messages        messages

	Error struct{ Message string }
}

type messages []struct{ Message string }

// after is the text with the messages behind it.
func (m messages) after(text string) string {
	parts := []string{text}
	for _, one := range m {
		parts = append(parts, one.Message)
	}
	return strings.Join(parts, ": ")
}

// refusal is an answer that is no success.
type refusal struct {
	status  int
	message string
}

func (r refusal) Error() string {
	return strings.TrimSuffix(fmt.Sprintf("the BMC answers %d %s: %s", r.status, http.StatusText(r.status), r.message), ": ")
}

// refused reports whether the service has said no, as opposed to being away.
func refused(err error) bool {
	r, ok := errors.AsType[refusal](err)
	return ok && r.status < http.StatusInternalServerError && r.status != http.StatusTooManyRequests
}

type object map[string]any

// send makes one request, to no other host than the member's.
func (b bmc) send(ctx context.Context, method, path string, body object) (answer, error) {
	var text bytes.Buffer
	if body != nil {
		if err := json.NewEncoder(&text).Encode(body); err != nil {
			return answer{}, err
		}
	}
	to := *b.system
	to.Path = path
	request, err := http.NewRequestWithContext(ctx, method, to.String(), &text)
	if err != nil {
		return answer{}, err
	}
	request.SetBasicAuth(b.Username, b.Password)
	request.Header.Set("Content-Type", "application/json")
	response, err := b.client.Do(request)
	if err != nil {
		return answer{}, err
	}
	defer func() { _ = response.Body.Close() }() // only read
	return answerOf(response)
}

func answerOf(response *http.Response) (a answer, err error) {
	err = json.NewDecoder(io.LimitReader(response.Body, longestAnswer)).Decode(&a)
	switch {
	case response.StatusCode >= http.StatusMultipleChoices:
		return a, refusal{response.StatusCode, a.Error.Message}
	case err != nil && response.StatusCode != http.StatusNoContent:
		return a, fmt.Errorf("the answer is not Redfish: %w", err)
	default:
		return a, nil
	}
}

// insert puts the image into the CD drive, in place of another.
func (b bmc) insert(ctx context.Context, image string) (answer, error) {
	action := b.system.Path + "/VirtualMedia/Cd/Actions/VirtualMedia."
	a, err := b.send(ctx, http.MethodPost, action+"InsertMedia", object{"Image": image})
	if r, _ := errors.AsType[refusal](err); r.status != http.StatusConflict {
		return a, err
	}
	if _, err := b.send(ctx, http.MethodPost, action+"EjectMedia", object{}); err != nil {
		return answer{}, err
	}
	return b.send(ctx, http.MethodPost, action+"InsertMedia", object{"Image": image})
}

func (b bmc) override(ctx context.Context, enabled redfish.BootOverrideEnabled, target redfish.BootSource) error {
	_, err := b.send(ctx, http.MethodPatch, b.system.Path, object{"Boot": object{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}})
	return err
}

func (b bmc) reset(ctx context.Context, how redfish.ResetType) (answer, error) {
	return b.send(ctx, http.MethodPost, b.system.Path+"/Actions/ComputerSystem.Reset", object{"ResetType": how})
}
