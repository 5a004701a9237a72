package redfish

import (
	"encoding/json"
	"log/slog"
	"net/http"
	"slices"
	"strings"
)

// servePatch checks preconditions, parses all properties and calls apply once (DSP0266, section "Modify (PATCH)").
// Unchanged properties that cannot be set are ignored. Other read-only, unsupported and empty ones yield a warning, or an
// error if nothing else is set.
func (req *request) servePatch(w writable, apply func() error) error {
	before, err := req.route.load(req)
	if err != nil {
		return err
	}
	if !before.validator.allowsPatch(req.r.Header["If-Match"]) {
		return &Error{Status: http.StatusPreconditionFailed, Message: MsgPreconditionFailed}
	}
	body, err := req.readBody()
	if err != nil {
		return err
	}
	if body == nil {
		return &Error{Status: http.StatusBadRequest, Message: MsgUnrecognizedRequestBody}
	}
	if req.accepted, err = acceptedRisksOfPatch(body); err != nil {
		return err
	}
	p := bodyParser{writable: w, lenient: true, system: req.system}
	if err := p.parseObject("", body, before.body); err != nil {
		return err
	}
	if err := p.checkWritable(); err != nil {
		return err
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("properties", strings.Join(p.set, " ")))
	if len(p.set) > 0 {
		if err := apply(); err != nil {
			return err
		}
	}
	after, err := req.route.load(req)
	if err != nil {
		return err
	}
	req.sendChanged(http.StatusOK, after, p.warnings())
	return nil
}

// checkWritable rejects a body that is empty or has only changes that were ignored.
func (p *bodyParser) checkWritable() error {
	switch {
	case p.count == 0:
		return &Error{Status: http.StatusBadRequest, Message: MsgNoOperation, Detail: p.writable.hint()}
	case len(p.set) == 0 && len(p.ignored) > 0:
		return p.ignored[0]
	default:
		return nil
	}
}

func (p *bodyParser) warnings() []Message {
	messages := make([]Message, len(p.ignored))
	for i, rejection := range p.ignored {
		messages[i] = rejection.message()
	}
	return messages
}

// sendChanged sends the updated resource, with info as @Message.ExtendedInfo.
func (req *request) sendChanged(status int, resp *response, info []Message) {
	body := resp.body
	if len(info) > 0 {
		more, err := json.Marshal(map[string][]Message{"@Message.ExtendedInfo": info})
		if err != nil {
			panic(err) // our own type
		}
		body = slices.Concat(body[:len(body)-1], []byte(","), more[1:])
	}
	header := req.Header()
	header["Etag"] = resp.etag
	header["Allow"] = req.route.allow
	header["Link"] = resp.link
	req.send(status, headerJSON, body)
}
