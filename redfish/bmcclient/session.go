package bmcclient

import (
	"context"
	"errors"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"net/http"
)

const (
	// SessionsPath is the collection of sessions.
	SessionsPath = bmc.ServiceRoot + "SessionService/Sessions"
	// TokenHeader carries a session's token, in the response to the login and in each later request.
	TokenHeader = "X-Auth-Token" //nolint:gosec // a name, not a credential
)

// ErrNoPassword means that the client has a Kubernetes token, for which the server opens no session.
var ErrNoPassword = errors.New("a session needs a user name and a password")

// Session is an open Redfish session. Deleting Path ends it.
type Session struct {
	Service               bmc.Service
	Token, Path, Username string
}

// OpenSession logs in with the client's password.
func (c *Client) OpenSession(ctx context.Context) (Session, error) {
	username, password, ok := (&http.Request{Header: c.header()}).BasicAuth()
	if !ok {
		return Session{}, ErrNoPassword
	}
	login := map[string]string{"UserName": username, "Password": password}
	header, err := c.send(ctx, http.MethodPost, c.service.URL(SessionsPath), login, nil)
	return Session{Service: c.service, Token: header.Get(TokenHeader), Path: header.Get("Location"), Username: username}, err
}

// CloseSession logs out, and succeeds if the session has already ended. It uses the session's own token, because the
// client's password may have changed, or belong to another user.
func (c *Client) CloseSession(ctx context.Context, session Session) error {
	owner := &Client{service: c.service, sessionToken: session.Token, transport: c.transport}
	err := owner.Send(ctx, http.MethodDelete, session.Path, nil, nil)
	refusal, ok := errors.AsType[*StatusError](err)
	isFromServer := ok && refusal.MessageKey != "" // a proxy's 404 says nothing about the session
	if isFromServer && (refusal.Status == http.StatusUnauthorized || refusal.Status == http.StatusNotFound) {
		return nil
	}
	return err
}
