package redfish

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

const (
	// Heartbeats keep proxies from closing a stream, detect dead clients and reauthenticate. With reviews cached for 20
	// s, a revocation takes effect within 30 s.
	heartbeatInterval = 5 * time.Second
	// sseTimeout bounds one write to a stream.
	sseTimeout = 10 * time.Second
	sseType    = "text/event-stream"
	// resyncComment tells a client to read the systems again.
	resyncComment = ": resync\n\n"
)

// stream is an open stream of server-sent events (DSP0266, section "Server-sent events").
type stream struct {
	*request
	*subscriber
	control *http.ResponseController
	scope   streamScope // at the last heartbeat
}

// streamScope changes when the systems that a caller sees may have changed without an event.
type streamScope struct {
	grants  string
	service uint64 // see [Version]
}

func (s *Service) scopeOf(principal auth.Principal) streamScope {
	scope := streamScope{grants: principal.Grants.Key()}
	if listing, err := s.Backend.Machines(principal); err == nil { // otherwise the scope changes again with the recovery
		scope.service = listing.Version.Service
	}
	return scope
}

// serveSSE streams the events of visible VMs until the client disconnects or loses access. Each batch and heartbeat
// reauthenticates the request, so a stream keeps its session alive and ends with it.
func serveSSE(req *request) error {
	if req.r.Header["Accept"] == nil { // such a client would wait for the body to end
		return &Error{Status: http.StatusNotAcceptable, Message: MsgHeaderInvalid, Args: []string{"Accept"}}
	}
	s := stream{req, newSubscriber(Subscription{
		ID: SubscriptionID("sse-" + req.service.NewRequestID()), User: req.principal.User, Streamed: req.principal.Owner(), Destination: streamScheme + req.r.RemoteAddr,
	}), http.NewResponseController(req.ResponseWriter), req.service.scopeOf(req.principal)}
	s.holder = holderOf(&req.principal)
	if req.r.Method == http.MethodHead {
		s.sendHeaders()
		return nil
	}
	if err := req.service.hub.addStream(s.subscriber); err != nil {
		return err
	}
	defer req.service.hub.remove(s.ID)
	s.sendHeaders()
	s.run()
	return nil
}

// sendHeaders also lifts the read deadline.
func (s *stream) sendHeaders() {
	_ = s.control.SetReadDeadline(time.Time{}) // unsupported only where there is no deadline
	header := s.Header()
	header["Allow"] = s.route.allow
	header.Set("Content-Type", sseType)
	s.WriteHeader(http.StatusOK)
	if s.r.Method != http.MethodHead {
		_ = s.write(": open\n\n") // the next write reports a failure
	}
}

// run sends events until the stream ends.
func (s *stream) run() {
	ticker := time.NewTicker(heartbeatInterval)
	defer ticker.Stop()
	for {
		send := s.sendEvents
		select {
		case <-s.r.Context().Done():
			return
		case <-s.done:
			return
		case <-ticker.C:
			send = s.sendHeartbeat
		case <-s.queue.ready:
		}
		principal, err := s.service.Authenticator.Authenticate(s.r)
		if err != nil || principal.MustChangePassword || !principal.Role.Can(auth.Login) || send(principal) != nil {
			return
		}
	}
}

// sendEvents sends a batch of the events that the caller may see, each as a message of its own.
func (s *stream) sendEvents(principal auth.Principal) error {
	batch := s.queue.peek(s.service.Now(), func(ev *queuedEvent) *eventRecord { return s.recordOf(ev, principal) })
	s.queue.acknowledge(batch) // a failed write ends the stream
	if len(batch.records) == 0 {
		return nil
	}
	var text strings.Builder
	for i, ev := range batch.events {
		text.WriteString("id: " + ev.id + "\ndata: " + string(eventPayload("", batch.records[i])) + "\n\n") // JSON has no line breaks
		if ev.Lost {
			text.WriteString(resyncComment)
		}
	}
	return s.write(text.String())
}

// sendHeartbeat also tells a client when to read the systems again, so that it need not poll. That is a comment rather
// than an event, because nothing that this client sees need have changed.
func (s *stream) sendHeartbeat(principal auth.Principal) error {
	text := ": alive\n\n"
	if scope := s.service.scopeOf(principal); scope != s.scope {
		s.scope = scope
		text += resyncComment
	}
	return s.write(text)
}

func (s *stream) write(text string) error {
	_ = s.control.SetWriteDeadline(time.Now().Add(sseTimeout)) // connections use the real clock
	_, err := s.Write([]byte(text))
	if flushErr := s.control.Flush(); !errors.Is(flushErr, http.ErrNotSupported) {
		err = errors.Join(err, flushErr)
	}
	return err
}
