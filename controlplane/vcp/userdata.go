package vcp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// userData checks the Secrets that the members start with.
type userData struct{ *scope }

// userDataInterval is how often they are read.
const userDataInterval = 20 * time.Second

// userDataChecks caches what is wrong with the members' Secrets, because only generated Secrets are watched. It has none of
// their content.
type userDataChecks struct {
	// secrets is by name.
	secrets map[string]secretCheck
	until   time.Time
}

// secretCheck is zero for a Secret that a guest can start with.
type secretCheck struct {
	problem string
	// err is set if the Secret could not be read.
	err error
}

// check finds the members that could not start, so that they are not restarted. It fails for the Secrets in the spec.
func (s userData) check(ctx context.Context) (failure error) {
	if !s.At.Before(s.userDataChecks.until) {
		s.userDataChecks = userDataChecks{secrets: map[string]secretCheck{}, until: s.At.Add(userDataInterval)}
	}
	var problems []string
	for _, m := range s.Group.Members {
		s.readUserData(ctx, s.currentUserData(m))
		found := s.readUserData(ctx, s.specUserData(m))
		if found.problem != "" {
			problems = append(problems, m.Name+" cannot start: "+found.problem)
		}
		failure = errors.Join(failure, found.err)
	}
	if len(problems) > 0 {
		failure = errors.Join(failure, managed.Fail(v1alpha1.ReasonUserDataUnusable, strings.Join(problems, "; ")))
	}
	if len(s.userDataChecks.secrets) > 0 {
		s.RequeueIn(s.userDataChecks.until.Sub(s.At))
	}
	return failure
}

// specUserData returns the name of the member's Secret in the spec, or "".
func (s userData) specUserData(m *quorum.Member) string {
	if s.desired[m.Name] == nil {
		return ""
	}
	return vmpolicy.UserDataSecretOf(s.desired[m.Name])
}

// currentUserData returns the name of the Secret that the member would start with now, or "".
func (s userData) currentUserData(m *quorum.Member) string {
	if m.VM == nil {
		return s.specUserData(m)
	}
	return vmpolicy.UserDataSecretOf(m.VM)
}

// problemOf returns the next value of that field in the member's status. It stays if the Secret cannot be read.
func (s userData) problemOf(m *quorum.Member) string {
	check := s.userDataChecks.secrets[s.currentUserData(m)]
	if check.err != nil {
		return s.PreviousStatus(m.Name).UserDataProblem
	}
	return check.problem
}

// checkSpec returns why the member may not start once it has the spec's template.
func (s userData) checkSpec(m *quorum.Member) problem.Problem {
	check := s.userDataChecks.secrets[s.specUserData(m)]
	if check == (secretCheck{}) {
		return problem.None
	}
	detail := cmp.Or(check.problem, "its user data Secret could not be read")
	return problem.New(problem.SpecUserDataUnusable, detail, "see the Provisioned condition")
}

func (s userData) readUserData(ctx context.Context, name string) secretCheck {
	check, isCached := s.userDataChecks.secrets[name]
	if isCached || name == "" {
		return check
	}
	check.problem, check.err = s.findUserDataProblem(ctx, name)
	s.userDataChecks.secrets[name] = check
	if retry := s.At.Add(managed.RetryAfter); check != (secretCheck{}) && retry.Before(s.userDataChecks.until) {
		s.userDataChecks.until = retry
	}
	return check
}

func (s userData) findUserDataProblem(ctx context.Context, name string) (string, error) {
	var secret corev1.Secret
	switch err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: name}, &secret); {
	case apierrors.IsNotFound(err):
		return vmpolicy.UserDataProblem(name, nil), nil
	case err != nil:
		return "", fmt.Errorf("failed to read user data Secret %s: %w", name, err)
	default:
		return vmpolicy.UserDataProblem(name, &secret), nil
	}
}
