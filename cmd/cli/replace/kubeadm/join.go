package kubeadm

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// joinTime is how long the credentials must still last, because the new member first imports its disk and boots.
const joinTime = 15 * time.Minute

const (
	certificatesSecret = "kubeadm-certs" //nolint:gosec // the name of a Secret
	renewal            = "on another member, run `kubeadm token create` and `kubeadm init phase upload-certs --upload-certs`, " +
		"and put the new token and key into the user data"
)

var tokenPattern = regexp.MustCompile(`\b[a-z0-9]{6}\.[a-z0-9]{16}\b`)

// CheckJoin fails unless a control plane node could join with userData. If that shows no token, because it is encoded or
// could not be read, any token will do. Errors quote no credentials.
func (c *Cluster) CheckJoin(ctx context.Context, userData []byte, now time.Time) error {
	var tokens corev1.SecretList
	err := c.Client.List(ctx, &tokens, client.InNamespace(metav1.NamespaceSystem), client.MatchingFields{"type": string(corev1.SecretTypeBootstrapToken)})
	if err != nil {
		return fmt.Errorf("failed to list the target cluster's bootstrap tokens: %w", err)
	}
	var certificates corev1.Secret
	err = c.Client.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: certificatesSecret}, &certificates)
	if apierrors.IsNotFound(err) {
		return errors.New("the target cluster has no Secret " + certificatesSecret + ", which expires after two hours; " + renewal)
	}
	if err != nil {
		return fmt.Errorf("failed to get the target cluster's Secret %s: %w", certificatesSecret, err)
	}
	lasting := slices.DeleteFunc(tokens.Items, func(token corev1.Secret) bool { return expiresBefore(&token, now.Add(joinTime)) })
	if !outlastsJoin(&certificates, lasting) {
		return fmt.Errorf("the target cluster's Secret %s expires within %.0f minutes; %s", certificatesSecret, joinTime.Minutes(), renewal)
	}
	return checkToken(lasting, tokenPattern.FindAllString(string(userData), -1))
}

// expiresBefore takes a malformed time for an expired one, as the API server does.
func expiresBefore(token *corev1.Secret, deadline time.Time) bool {
	expiration := string(token.Data["expiration"])
	at, err := time.Parse(time.RFC3339, expiration)
	return expiration != "" && (err != nil || at.Before(deadline))
}

// outlastsJoin looks at the owner of the certificates, a token with which Kubernetes deletes them.
func outlastsJoin(certificates *corev1.Secret, lasting []corev1.Secret) bool {
	ownsCertificates := func(token corev1.Secret) bool {
		return slices.ContainsFunc(certificates.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.UID == token.UID })
	}
	return len(certificates.OwnerReferences) == 0 || slices.ContainsFunc(lasting, ownsCertificates)
}

func checkToken(lasting []corev1.Secret, inUserData []string) error {
	var usable []string
	for _, token := range lasting {
		// The token that owns the certificates is only their timer, and has no usage.
		if string(token.Data["usage-bootstrap-authentication"]) == "true" {
			usable = append(usable, string(token.Data["token-id"])+"."+string(token.Data["token-secret"]))
		}
	}
	if len(usable) == 0 {
		return fmt.Errorf("the target cluster has no bootstrap token that lasts another %.0f minutes; %s", joinTime.Minutes(), renewal)
	}
	isUsable := func(token string) bool { return slices.Contains(usable, token) }
	if len(inUserData) > 0 && !slices.ContainsFunc(inUserData, isUsable) {
		return fmt.Errorf("the bootstrap token in the user data has expired, or does so within %.0f minutes; %s", joinTime.Minutes(), renewal)
	}
	return nil
}
