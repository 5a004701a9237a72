package sim

import (
	"encoding/json"
	"net/http"
	"slices"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// reviews holds the handlers of reviews and token requests, which are not stored.
var reviews = map[string]func(*api, *request, []byte) (any, error){
	"selfsubjectaccessreviews": (*api).selfSubjectAccessReview,
	"subjectaccessreviews":     (*api).subjectAccessReview,
	"tokenreviews":             (*api).tokenReview,
	"selfsubjectreviews":       (*api).selfSubjectReview,
	"uploadtokenrequests":      (*api).uploadTokenRequest,
}

func (a *api) serveReview(w http.ResponseWriter, q *request) error {
	b, err := readJSON(q)
	if err != nil {
		return err
	}
	response, err := reviews[q.resource](a, q, b)
	if err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	a.writeJSON(w, http.StatusCreated, response)
	return nil
}

func (a *api) selfSubjectAccessReview(q *request, b []byte) (any, error) {
	var r authorizationv1.SelfSubjectAccessReview
	err := json.Unmarshal(b, &r)
	r.Status = a.reviewAccess(q.user, r.Spec.ResourceAttributes)
	return &r, err
}

func (a *api) subjectAccessReview(_ *request, b []byte) (any, error) {
	var r authorizationv1.SubjectAccessReview
	err := json.Unmarshal(b, &r)
	r.Status = a.reviewAccess(r.Spec.User, r.Spec.ResourceAttributes)
	return &r, err
}

// reviewAccess takes deny faults into account, so that an access review agrees with the actual request.
func (a *api) reviewAccess(user string, r *authorizationv1.ResourceAttributes) authorizationv1.SubjectAccessReviewStatus {
	if r == nil {
		return authorizationv1.SubjectAccessReviewStatus{Allowed: true} // non-resource URLs
	}
	q := &request{user: user, verb: r.Verb, group: r.Group, resource: r.Resource, subresource: r.Subresource, namespace: r.Namespace, name: r.Name}
	allowed := a.users.isAllowed(attributes{user, q.verb, q.group, q.target(), q.namespace, q.name}) && !a.faults.isDenied(q)
	return authorizationv1.SubjectAccessReviewStatus{Allowed: allowed}
}

func (a *api) selfSubjectReview(q *request, b []byte) (any, error) {
	var r authenticationv1.SelfSubjectReview
	err := json.Unmarshal(b, &r)
	r.Status.UserInfo = authenticationv1.UserInfo{Username: q.user}
	return &r, err
}

func (a *api) tokenReview(_ *request, b []byte) (any, error) {
	var r authenticationv1.TokenReview
	err := json.Unmarshal(b, &r)
	if user, ok := a.users.byToken(r.Spec.Token); ok {
		r.Status = user.reviewToken(r.Spec.Audiences)
	}
	r.Spec.Token = ""
	return &r, err
}

// reviewToken validates the user's token for the given audiences, which default to the API server's.
func (u *User) reviewToken(audiences []string) authenticationv1.TokenReviewStatus {
	granted, requested := u.Audiences, audiences
	if len(granted) == 0 {
		granted = []string{apiAudience}
	}
	if len(requested) == 0 {
		requested = []string{apiAudience}
	}
	common := slices.DeleteFunc(slices.Clone(requested), func(a string) bool { return !slices.Contains(granted, a) })
	if len(common) == 0 {
		return authenticationv1.TokenReviewStatus{Error: "[invalid bearer token, token audiences do not match]"}
	}
	status := authenticationv1.TokenReviewStatus{Authenticated: true, User: authenticationv1.UserInfo{Username: u.Name, UID: u.UID, Groups: u.Groups}}
	if len(audiences) > 0 {
		status.Audiences = common
	}
	return status
}
