package bmc

import (
	"context"
	"errors"
	"net/http"
)

// ErrNoPassword means that the client has a Kubernetes token, for which the server opens no session.
var ErrNoPassword = errors.New("a session needs a user name and a password")

// Session is an open Redfish session. Deleting Path ends it.
type Session struct {
	Service               Service
	Token, Path, Username string
}

// OpenSession logs in with the client's password.
func (c *Client) OpenSession(ctx context.Context) (Session, error) {
	username, password, ok := (&http.Request{Header: c.header()}).BasicAuth()
	if !ok {
		return Session{}, ErrNoPassword
	}
	login := map[string]string{"UserName": username, "Password": password}
	header, err := c.send(ctx, http.MethodPost, c.service.URL(ServiceRoot+"SessionService/Sessions"), login, nil)
	return Session{Service: c.service, Token: header.Get("X-Auth-Token"), Path: header.Get("Location"), Username: username}, err
}
