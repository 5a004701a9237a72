package redfish

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Error is a failure sent to the client as one registry message. Err is only logged.
type Error struct {
	Status  int
	Message MessageID
	Args    []string
	// Detail is an optional explanation that precedes the registry text.
	Detail string
	// Remedy, unless empty, follows Detail.
	Remedy remedy.ID
	// Risks are those that lack consent.
	Risks []risk.Risk
	// Related are JSON pointers to the properties that the message is about.
	Related []string
	// RetryAfter is sent as Retry-After, in seconds, when not zero.
	RetryAfter int
	Err        error
}

// Error returns the text for the log.
func (e *Error) Error() string {
	text := strconv.Itoa(e.Status) + " " + string(e.Message)
	if e.Err != nil {
		text += ": " + e.Err.Error()
	}
	return text
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Err }

// Refusal is a backend error whose Reason is safe to send to the client.
type Refusal struct {
	Kind   error // one of the Err values of this package
	Reason string
	Remedy remedy.ID   // optional
	Risks  []risk.Risk // that lack consent; only with ErrConsent
	Err    error
}

// Refuse returns a [Refusal] of that kind.
func Refuse(kind error, failure remedy.Failure) error {
	return &Refusal{Kind: kind, Reason: failure.Reason, Remedy: failure.Remedy}
}

// Failure returns what the client is told.
func (r *Refusal) Failure() remedy.Failure { return r.Remedy.For(r.Reason) }

// Error returns the text for the log.
func (r *Refusal) Error() string {
	text := r.Kind.Error() + ": " + r.Failure().String()
	if r.Err != nil {
		text = strings.TrimSuffix(text, ".") + ": " + r.Err.Error()
	}
	return text
}

// Unwrap returns the kind and the cause.
func (r *Refusal) Unwrap() []error {
	if r.Err == nil {
		return []error{r.Kind}
	}
	return []error{r.Kind, r.Err}
}

// retrySeconds is the Retry-After for cluster failures: longer than a leader election, shorter than installer timeouts.
const retrySeconds = 5

func unavailableError(err error) *Error {
	return &Error{
		Status: http.StatusServiceUnavailable, Message: MsgServiceTemporarilyUnavailable,
		Args: []string{strconv.Itoa(retrySeconds)}, RetryAfter: retrySeconds, Err: err,
	}
}

// asError is the only place that maps errors to responses.
func asError(uri string, err error) *Error {
	apiErr := classifyError(uri, err)
	if refusal := (*Refusal)(nil); apiErr.Detail == "" && errors.As(err, &refusal) {
		apiErr.Detail = refusal.Reason
		apiErr.Remedy = refusal.Remedy
		apiErr.Risks = refusal.Risks
	}
	return apiErr
}

func classifyError(uri string, err error) *Error {
	var known *Error
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &known):
		return known
	case errors.Is(err, auth.ErrUnauthenticated):
		return &Error{Status: http.StatusUnauthorized, Message: MsgAccessUnauthorized, Err: err}
	case errors.Is(err, ErrNotFound):
		return &Error{Status: http.StatusNotFound, Message: MsgResourceMissingAtURI, Args: []string{uri}, Err: err}
	case errors.Is(err, ErrDenied):
		return &Error{Status: http.StatusForbidden, Message: MsgInsufficientPrivilege, Err: err}
	case errors.Is(err, ErrConflict):
		return &Error{Status: http.StatusConflict, Message: MsgGeneralError, Err: err}
	case errors.Is(err, ErrInvalid):
		return &Error{Status: http.StatusBadRequest, Message: MsgGeneralError, Err: err}
	case errors.Is(err, ErrForbidden): // not a client error, and a retry will not help
		return &Error{Status: http.StatusNotImplemented, Message: MsgGeneralError, Err: err}
	case errors.As(err, &tooLarge):
		detail := fmt.Sprintf("Request bodies are limited to %d bytes.", tooLarge.Limit)
		return &Error{Status: http.StatusRequestEntityTooLarge, Message: MsgPayloadTooLarge, Detail: detail, Err: err}
	case errors.Is(err, auth.ErrBusy), errors.Is(err, ErrNotReady), errors.Is(err, ErrUnavailable),
		errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return unavailableError(err)
	default:
		return &Error{Status: http.StatusInternalServerError, Message: MsgInternalError, Err: err}
	}
}

// errorBody is the error response of DSP0266, section "Error responses".
type errorBody struct {
	Error errorDetail `json:"error"`
}

type errorDetail struct {
	Code    string         `json:"code"`
	Message string         `json:"message"`
	Info    []errorMessage `json:"@Message.ExtendedInfo"`
}

func (e *Error) body() errorBody {
	m := e.message()
	return errorBody{Error: errorDetail{Code: m.MessageID, Message: m.Message, Info: []errorMessage{{m, e.refusalOem()}}}}
}

func (e *Error) message() Message {
	m := newMessage(e.Message, e.Args)
	m.RelatedProps = e.Related
	explanation := e.Remedy.For(e.Detail).String()
	switch {
	case e.Detail != "" && e.Message == MsgGeneralError:
		m.Message = explanation
	case e.Detail != "":
		m.Message = explanation + " " + m.Message
	}
	return m
}
