package preflight

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// checker makes the checks that need requests of their own. Each returns an error only if a request has failed for an
// unexpected reason.
type checker struct {
	*Facts
	Source
}

// checkReferences checks the objects and addresses that the spec names. The namespace's lists must have been read.
func (c *checker) checkReferences(ctx context.Context) (report Report, err error) {
	// Without the claims and VMs, every disk looks new and every claim missing.
	disks := []kind{kindPVCs, kindVMs}
	for _, check := range []struct {
		name  Check
		run   func(context.Context) (Report, error)
		needs []kind
	}{
		{CheckNamespace, c.checkNamespace, nil},
		{checkImage, c.checkImage, disks},
		{"user-data", c.checkUserData, nil},
		{"volumes", c.checkVolumes, disks},
		{"bmc-secret", c.checkBMCSecrets, nil},
	} {
		results, err := check.run(ctx)
		if err != nil {
			return nil, err
		}
		if unread := c.reportUnread(check.needs...); unread != nil && results != nil {
			results = unread
		}
		report.Add(check.name, results...)
	}
	return report, nil
}

func (c *checker) checkNamespace(ctx context.Context) (Report, error) {
	if c.User == nil { // the controller sets conditions only where it manages control planes
		return nil, nil
	}
	namespace := c.plane.Namespace
	leases, err := hosting.ReadHealthLeases(ctx, c.Reader)
	switch {
	case apierrors.IsForbidden(err):
		return Report{denied("It is unknown whether the controller manages namespace %s: permission to list Leases is denied.", namespace).
			WithFix("look for it in the chart value managedNamespaces, or grant that permission")}, nil
	case err != nil:
		return nil, err
	case leases.Excludes(namespace):
		return Report{Failed.Because("The controller is limited to other namespaces, so it creates nothing in %s.", namespace).
			WithFix("add " + namespace + " to the chart value managedNamespaces")}, nil
	default:
		return Report{Passed.Because("The controller's namespaces include %s.", namespace)}, nil
	}
}

// onlyInCommand is the result of a check that the controller does not make.
func onlyInCommand(what string) Result {
	return NotChecked.Because("The controller does not check %s.", what).WithFix("run kubevirt-redfish preflight")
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

// get passes if it has read the object. The result is [missing] if there is none, a plain failure if there can be none, and
// [NotChecked] if it may not look.
func (c *checker) get(ctx context.Context, r reference) (Result, error) {
	if len(validation.IsDNS1123Subdomain(r.key.Name)) > 0 { // the client would refuse to ask for some of these
		return Failed.Because("%q in %s is not the name of a %s.", r.key.Name, r.field, r.kind).WithFix("use a name without a namespace"), nil
	}
	isReadByController := r.kind == "Secret" || r.kind == "PersistentVolumeClaim"
	if c.User == nil && !isReadByController {
		return onlyInCommand(r.String()), nil
	}
	return r.classify(c.Reader.Get(ctx, r.key, r.into))
}

func (r reference) classify(err error) (Result, error) {
	switch {
	case err == nil:
		return Passed.Because("%s exists.", r), nil
	case apierrors.IsNotFound(err), meta.IsNoMatchError(err):
		return missing("%s does not exist.", r).WithFix("create it, or correct " + r.field), nil
	case apierrors.IsForbidden(err):
		return NotChecked.Because("%s was not checked: permission to get it is denied.", r).WithFix("grant that permission"), nil
	default:
		return Result{}, fmt.Errorf("failed to get %s: %w", r, err)
	}
}

// getAll returns a result for each object that it has not read.
func (c *checker) getAll(ctx context.Context, references []reference) (all Report, err error) {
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
		if result.Status != Passed {
			all = append(all, result)
		}
	}
	return all, nil
}
