// Package portforward connects to a Service through the API server, as kubectl port-forward does.
//
// It opens no local port, so other users of the machine cannot use the connection. It imports nothing from this
// project but internal/text. Read first: Dialer.
package portforward
