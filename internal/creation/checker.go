package creation

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/healthlease"
)

// User is the client of a command. With one, the checks also connect to an image's address, send dry runs and access
// reviews, and read kinds that the controller may not. With any other reader they do only what is safe for a tenant.
type User struct {
	client.Client
	// FindController returns the controller's identity.
	FindController func(context.Context, client.Reader) (user string, groups []string, err error)
}

// checker makes the checks that need requests. Each returns an error only if a request has failed for an unexpected reason.
type checker struct {
	*Request
	reader client.Reader
	// user is nil in the controller.
	user *User
}

func newChecker(reader client.Reader, r *Request) *checker {
	user, _ := reader.(*User)
	return &checker{Request: r, reader: reader, user: user}
}

// CheckReferences checks everything outside the control plane that a member needs in order to start. reader may be a [User].
func (r *Request) CheckReferences(ctx context.Context, reader client.Reader) (all Results, err error) {
	c := newChecker(reader, r)
	for _, check := range []struct {
		name Check
		run  func(context.Context) (Results, error)
	}{
		{CheckNamespace, c.checkNamespace},
		{CheckImage, c.checkImage},
		{CheckUserData, c.checkUserData},
		{CheckVolumes, c.checkVolumes},
	} {
		results, err := check.run(ctx)
		if err != nil {
			return nil, err
		}
		all = append(all, results.of(check.name)...)
	}
	return all, nil
}

func (c *checker) checkNamespace(ctx context.Context) (Results, error) {
	if c.user == nil { // the controller sets conditions only where it manages control planes
		return nil, nil
	}
	namespace := c.Plane.Namespace
	leases, err := healthlease.Read(ctx, c.reader)
	switch {
	case apierrors.IsForbidden(err):
		return Results{Unchecked.because("it is unknown whether the controller manages namespace %s: permission to list Leases is denied", namespace).
			withFix("look for it in the chart value managedNamespaces, or grant that permission")}, nil
	case err != nil:
		return nil, err
	case leases.Excludes(namespace):
		return Results{Fatal.because("the controller is limited to other namespaces, so it creates nothing in %s", namespace).
			withFix("add " + namespace + " to the chart value managedNamespaces")}, nil
	default:
		return Results{Fine.because("the controller's namespaces include %s", namespace)}, nil
	}
}

// onlyInCommand is the result of a check that the controller does not make.
func onlyInCommand(what string) Result {
	return Unchecked.because("the controller does not check %s", what).withFix("run kubevirt-redfish preflight")
}

// reference is an object that the spec names. into is empty, and gives its type.
type reference struct {
	kind string
	key  client.ObjectKey
	into client.Object
	// field is where the spec names it.
	field string
}

func (r reference) String() string { return r.kind + " " + r.key.String() }

// get returns [Fine] if it has read the object, [Missing] if there is none, [Fatal] if there can be none, and [Unchecked]
// if it may not look.
func (c *checker) get(ctx context.Context, r reference) (Result, error) {
	if len(validation.IsDNS1123Subdomain(r.key.Name)) > 0 { // the client would refuse to ask for some of these
		return Fatal.because("%q in %s is not the name of a %s", r.key.Name, r.field, r.kind).withFix("use a name without a namespace"), nil
	}
	isReadByController := r.kind == "Secret" || r.kind == "PersistentVolumeClaim"
	if c.user == nil && !isReadByController {
		return onlyInCommand(r.String()), nil
	}
	return r.classify(c.reader.Get(ctx, r.key, r.into))
}

func (r reference) classify(err error) (Result, error) {
	switch {
	case err == nil:
		return Fine.because("%s exists", r), nil
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return Missing.because("%s does not exist", r).withFix("create it, or correct " + r.field), nil
	case apierrors.IsForbidden(err):
		return Unchecked.because("%s was not checked: permission to get it is denied", r).withFix("grant that permission"), nil
	default:
		return Result{}, fmt.Errorf("failed to get %s: %w", r, err)
	}
}

// getAll returns a result for each object that it has not read.
func (c *checker) getAll(ctx context.Context, references []reference) (all Results, err error) {
	seen := map[string]bool{}
	for _, r := range references {
		if seen[r.String()] {
			continue
		}
		seen[r.String()] = true
		result, err := c.get(ctx, r)
		if err != nil {
			return nil, err
		}
		if result.Severity != Fine {
			all = append(all, result)
		}
	}
	return all, nil
}
