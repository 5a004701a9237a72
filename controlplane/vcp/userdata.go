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

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// userDataCheck caches what is wrong with the members' Secrets, because only generated Secrets are watched. It has none of
// their content.
type userDataCheck struct {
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

// checkUserData finds the members that could not start, so that they are not restarted. It fails for the Secrets in the spec.
func (s *scope) checkUserData(ctx context.Context) (failure error) {
	if !s.now.Before(s.userData.until) {
		s.userData = userDataCheck{secrets: map[string]secretCheck{}, until: s.now.Add(rereadAfter)}
	}
	var problems []string
	for _, m := range s.group.Members {
		s.readUserData(ctx, s.currentUserData(m))
		check := s.readUserData(ctx, s.specUserData(m))
		if check.problem != "" {
			problems = append(problems, m.Name+" cannot start: "+check.problem)
		}
		failure = errors.Join(failure, check.err)
	}
	if len(problems) > 0 {
		failure = errors.Join(failure, provisionError{v1alpha1.ReasonUserDataUnusable, strings.Join(problems, "; ")})
	}
	if len(s.userData.secrets) > 0 {
		s.requeueIn(s.userData.until.Sub(s.now))
	}
	return failure
}

// specUserData returns the name of the member's Secret in the spec, or "".
func (s *scope) specUserData(m *quorum.Member) string {
	if s.desired[m.Name] == nil {
		return ""
	}
	return vmpolicy.UserDataSecretOf(s.desired[m.Name])
}

// currentUserData returns the name of the Secret that the member would start with now, or "".
func (s *scope) currentUserData(m *quorum.Member) string {
	if m.VM == nil {
		return s.specUserData(m)
	}
	return vmpolicy.UserDataSecretOf(m.VM)
}

// userDataProblem returns the next value of that field in the member's status. It stays if the Secret cannot be read.
func (s *scope) userDataProblem(m *quorum.Member) string {
	check := s.userData.secrets[s.currentUserData(m)]
	if check.err != nil {
		return s.previousStatus(m.Name).UserDataProblem
	}
	return check.problem
}

// checkSpecUserData returns why the member may not start once it has the spec's template.
func (s *scope) checkSpecUserData(m *quorum.Member) problem.Problem {
	check := s.userData.secrets[s.specUserData(m)]
	if check == (secretCheck{}) {
		return problem.None
	}
	detail := cmp.Or(check.problem, "its user data Secret could not be read")
	return problem.New(problem.SpecUserDataUnusable, detail, "see the Provisioned condition")
}

func (s *scope) readUserData(ctx context.Context, name string) secretCheck {
	check, isCached := s.userData.secrets[name]
	if isCached || name == "" {
		return check
	}
	check.problem, check.err = s.findUserDataProblem(ctx, name)
	s.userData.secrets[name] = check
	if retry := s.now.Add(retryAfter); check != (secretCheck{}) && retry.Before(s.userData.until) {
		s.userData.until = retry
	}
	return check
}

func (s *scope) findUserDataProblem(ctx context.Context, name string) (string, error) {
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
