package bmcaccess

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// The chart's administrator. The path is the same for a generated password and for admin.existingSecret.
const (
	adminName = "admin"
	adminFile = "/app/admin/password"
)

// ErrNoLogin means that the caller may read no credentials for a VM.
var ErrNoLogin = errors.New("found no login")

// Login is the value of the header Authorization, and a description without the secret.
type Login struct {
	Authorization, Description string

	origin origin
}

// IsShared is false for the login from a VM's own Secret.
func (l Login) IsShared() bool { return l.origin != own }

// IsSharedAndRejected reports whether a request has failed for a reason that applies to every VM with this login.
func (l Login) IsSharedAndRejected(err error) bool {
	return bmcclient.HasStatus(err, http.StatusUnauthorized) && l.IsShared()
}

// origin decides where a login may be sent.
type origin int

const (
	// given is from the command line.
	given origin = iota
	// own is from the VM's Secret.
	own
	// borrowed is the admin's password or the kubeconfig's token: powerful, and not named by the user.
	borrowed
)

// findLogin prefers the VM's own, which can do the least.
func (f *Finder) findLogin(ctx context.Context, t Target) (Login, error) {
	if login := f.preferredLogin(ctx); login != nil {
		return *login, nil
	}
	login, ownErr := f.ownLogin(ctx, t)
	if ownErr == nil {
		return login, nil
	}
	shared, err := f.sharedLogin(ctx)
	if f.hasNoServer(err) {
		return Login{}, fmt.Errorf("%w, because %w", ErrNoLogin, err)
	}
	if err != nil {
		return Login{}, fmt.Errorf("%w: %w, and %w; use --username or --token-file, or name a BMC Secret in the VM's annotation %s",
			ErrNoLogin, ownErr, err, markers.Credentials)
	}
	return *shared, nil
}

// preferredLogin returns the login that comes before a VM's own, or nil.
func (f *Finder) preferredLogin(ctx context.Context) *Login {
	if f.Login.Authorization != "" {
		return &f.Login
	}
	if !f.PreferSharedLogin {
		return nil
	}
	login, _ := f.sharedLogin(ctx) // findLogin reports the error, if the VM has no login either
	return login
}

// hasNoServer reports whether a login from the user would not help either, because there is nothing to send it to.
func (f *Finder) hasNoServer(err error) bool {
	return errors.Is(err, install.ErrNotInstalled) && f.Service == ""
}

// ownSecret returns the name of the VM's BMC Secret, and the rule that this must meet.
func (t Target) ownSecret() (name string, rule func(*corev1.Secret) (bmc.Login, error), err error) {
	if name := t.Status().BMCSecretName; name != "" {
		return name, vmpolicy.MemberLogin, nil
	}
	named := record.LoginOf(t.VM.Namespace, t.VM.Name, t.VM.Annotations)
	if err := named.Check(); err != nil {
		return "", nil, err
	}
	if named.Secret == "" {
		return "", nil, errors.New("the VM has no BMC Secret")
	}
	return named.Secret, vmpolicy.VMLogin, nil
}

func (f *Finder) ownLogin(ctx context.Context, t Target) (Login, error) {
	name, rule, err := t.ownSecret()
	if err != nil {
		return Login{}, err
	}
	var secret corev1.Secret
	if err := f.reader.Get(ctx, client.ObjectKey{Namespace: t.VM.Namespace, Name: name}, &secret); err != nil {
		return Login{}, err
	}
	login, err := rule(&secret)
	if err != nil {
		return Login{}, fmt.Errorf("the Secret %s %w", name, err)
	}
	if warning := auth.PasswordWarning(login.Password); warning != "" {
		f.report("warning: the password of " + t.VM.Name + " in Secret " + name + " " + warning)
	}
	return Login{Authorization: login.Authorization(), Description: "each VM's own BMC Secret", origin: own}, nil
}

func (f *Finder) sharedLogin(ctx context.Context) (*Login, error) {
	if f.shared == nil && f.sharedErr == nil {
		f.shared, f.sharedErr = f.readSharedLogin(ctx)
	}
	return f.shared, f.sharedErr
}

func (f *Finder) readSharedLogin(ctx context.Context) (*Login, error) {
	s, err := f.findServer(ctx)
	if err != nil {
		return nil, err
	}
	login, err := s.readAdmin(ctx)
	if err == nil || !s.acceptsAPITokens() {
		return login, err
	}
	if header := bearerOf(ctx, f.cluster.Config); header != "" {
		return &Login{Authorization: header, Description: "your Kubernetes token", origin: borrowed}, nil
	}
	return nil, err
}

func (s *server) readAdmin(ctx context.Context) (*Login, error) {
	file, err := s.ReadFile(ctx, adminFile)
	if errors.Is(err, install.ErrNotMounted) {
		return nil, errors.New("the installation has no admin Secret")
	}
	if err != nil {
		return nil, err
	}
	password, err := inputfile.Secret(bytes.NewReader(file.Content))
	if err != nil || password == "" {
		return nil, fmt.Errorf("%s has no password (has the server started?)", file.Store)
	}
	return &Login{
		Authorization: bmc.Login{Username: adminName, Password: password}.Authorization(),
		Description:   fmt.Sprintf("the user %s from %s", adminName, file.Store),
		origin:        borrowed,
	}, nil
}

// acceptsAPITokens is false with audiences, whose purpose is to keep tokens for the API server away from the BMC.
func (s *server) acceptsAPITokens() bool {
	if s.config == nil {
		return false
	}
	tokens := s.config.Authentication.Kubernetes
	return tokens.Enabled && len(tokens.Audiences) == 0
}

// bearerOf returns the header that client-go would send, be it from a file or a plugin, or "" if that is no token. With
// impersonation the token is somebody else's.
func bearerOf(ctx context.Context, cluster *rest.Config) string {
	if cluster.Impersonate.UserName != "" {
		return ""
	}
	cluster = rest.CopyConfig(cluster)
	cluster.WrapTransport = nil // the trace would show a request that is never sent
	var recorder authorizationRecorder
	wrapped, err := rest.HTTPWrappersForConfig(cluster, &recorder)
	if err != nil {
		return ""
	}
	request := &http.Request{URL: &url.URL{}, Header: http.Header{}}
	_, _ = wrapped.RoundTrip(request.WithContext(ctx)) //nolint:bodyclose // the recorder always fails
	if !strings.HasPrefix(recorder.header, "Bearer ") {
		return ""
	}
	return recorder.header
}

// authorizationRecorder sends nothing.
type authorizationRecorder struct{ header string }

func (r *authorizationRecorder) RoundTrip(request *http.Request) (*http.Response, error) {
	r.header = request.Header.Get("Authorization")
	return nil, errors.ErrUnsupported
}
