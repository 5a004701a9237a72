package redfish

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	// maxBody is in bytes. The largest legitimate body, a certificate, is far smaller.
	maxBody = 128 << 10
	// maxDepth limits JSON nesting to twice what any resource needs.
	maxDepth = 16
)

// readBody parses the body as a JSON object. It returns nil for no body, whitespace and null.
func (req *request) readBody() (map[string]json.RawMessage, error) {
	text, err := io.ReadAll(http.MaxBytesReader(req.ResponseWriter, req.r.Body, maxBody))
	var tooLarge *http.MaxBytesError
	switch {
	case errors.As(err, &tooLarge):
		return nil, err
	case err != nil: // truncated, too slow or badly framed: a client error
		return nil, &Error{Status: http.StatusBadRequest, Message: MsgMalformedJSON, Err: err}
	}
	text = bytes.TrimPrefix(text, []byte("\uFEFF")) // RFC 8259 lets parsers ignore a byte order mark
	if rest := bytes.TrimSpace(text); len(rest) == 0 || string(rest) == "null" {
		return nil, nil
	}
	if !isJSON(req.r.Header.Get("Content-Type")) {
		return nil, &Error{Status: http.StatusUnsupportedMediaType, Message: MsgUnrecognizedRequestBody}
	}
	if syntaxErr, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(text, new(json.RawMessage))); ok {
		// Err stays nil: the cause quotes a character of the body, which must not be logged.
		return nil, &Error{Status: http.StatusBadRequest, Message: MsgMalformedJSON, Detail: describeSyntaxError(text, syntaxErr)}
	}
	if err := checkShape(text); err != nil {
		return nil, err
	}
	var members map[string]json.RawMessage
	if err := json.Unmarshal(text, &members); err != nil {
		return nil, &Error{Status: http.StatusBadRequest, Message: MsgUnrecognizedRequestBody, Err: err}
	}
	return members, nil
}

// describeSyntaxError returns the position and cause of err in text.
func describeSyntaxError(text []byte, err *json.SyntaxError) string {
	before, cause := text[:max(err.Offset-1, 0)], err.Error()
	switch {
	case bytes.HasPrefix(text, []byte("\xff\xfe")), bytes.HasPrefix(text, []byte("\xfe\xff")):
		cause = "it is UTF-16; send UTF-8"
	case strings.ContainsAny(cause, "}]") && bytes.HasSuffix(bytes.TrimSpace(before), []byte(",")):
		cause = "remove the trailing comma"
	}
	line, column := bytes.Count(before, []byte("\n"))+1, len(before)-bytes.LastIndexByte(before, '\n')
	return fmt.Sprintf("Line %d, column %d: %s.", line, column, cause)
}

// checkShape rejects valid JSON that is nested too deeply or has duplicate keys.
func checkShape(body []byte) error {
	// encoding/json, which decodes the body afterwards, accepts invalid UTF-8 too.
	d := jsontext.NewDecoder(bytes.NewReader(body), jsontext.AllowInvalidUTF8(true))
	for d.StackDepth() <= maxDepth {
		_, err := d.ReadToken()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if invalid, ok := errors.AsType[*jsontext.SyntacticError](err); ok && errors.Is(err, jsontext.ErrDuplicateName) {
			name := text.Truncate(invalid.JSONPointer.LastToken(), maxShownValue)
			return &Error{Status: http.StatusBadRequest, Message: MsgPropertyDuplicate, Args: []string{name}}
		}
		if err != nil { // the cause may quote the body, which must not be logged
			return &Error{Status: http.StatusBadRequest, Message: MsgMalformedJSON}
		}
	}
	return &Error{Status: http.StatusBadRequest, Message: MsgUnrecognizedRequestBody, Detail: fmt.Sprintf("JSON nesting exceeds the limit of %d levels.", maxDepth)}
}

// isJSON accepts application/json with any parameters, and a missing type: hand-written scripts leave it out.
func isJSON(contentType string) bool {
	if contentType == "" {
		return true
	}
	kind, _, err := mime.ParseMediaType(contentType)
	return err == nil && kind == "application/json"
}
