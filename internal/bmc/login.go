package bmc

import "encoding/base64"

// Login is a user name with its password.
type Login struct{ Username, Password string }

// Authorization returns the value of that header for Basic authentication.
func (l Login) Authorization() string {
	return "Basic " + base64.StdEncoding.EncodeToString([]byte(l.Username+":"+l.Password))
}
