package controlplane

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	revocationLimit = 30 * time.Second
	// promptly is too short for the controller's polling, so only its watch can meet it.
	promptly = 10 * time.Second
)

// requireRevocation requires that the member's present login gets 401 within the limit after change has returned.
func (b bmc) requireRevocation(member string, limit time.Duration, change func(*corev1.Secret)) {
	b.Helper()
	b.eventually("the member has a Secret", func() bool { return get[corev1.Secret](b.env, member+"-bmc").Name != "" })
	old := b.member(member)
	secret := get[corev1.Secret](b.env, member+"-bmc")
	password := string(secret.Data["password"])
	change(secret)
	start := time.Now()
	isRevoked := func() bool { return old.Try(b, "GET", nil).Status == http.StatusUnauthorized }
	poll.Until(b, isRevoked, limit, 250*time.Millisecond, "the old login of %s gets 401", member)
	b.Log("revoked after", time.Since(start).Round(time.Millisecond))
	require.NotContains(b, b.controller.Log.String(), password)
}

func TestDeletingASecretRevokesItsPassword(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	e.createPlane("cp", "replicas: 1").waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	remove := func(secret *corev1.Secret) { e.remove(secret) }

	t.Log("while the controller runs")
	b.requireRevocation("cp-0", promptly, remove)

	t.Log("without the label by which the controller watches it")
	b.requireRevocation("cp-0", promptly, func(secret *corev1.Secret) { e.patch(secret, "metadata: {labels: {%s: null}}", markers.ManagedBy) })
	e.patch(get[corev1.Secret](e, "cp-0-bmc"), "metadata: {labels: {%s: %s}}", markers.ManagedBy, markers.Product)

	t.Log("while the controller is down")
	b.requireRevocation("cp-0", revocationLimit, func(secret *corev1.Secret) {
		require.Zero(t, e.controller.Terminate(t))
		e.remove(secret)
		e.startController()
	})
	b.mustRequest("cp-0", "GET", "")
}
