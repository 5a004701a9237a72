package kubeapi

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func statusError(code int32, message string) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Code: code, Message: message}}
}

func classOf(err error) (class string) {
	for name, is := range map[string]func(error) bool{"temporary": IsTemporary, "permanent": IsPermanent, "conflict": IsConflict} {
		if is(err) {
			class += name
		}
	}
	return class
}

func TestRefusalHasTheSameClassInsideA500(t *testing.T) {
	const (
		kubeVirt  = `admission webhook "virtualmachine-validator.kubevirt.io" denied the request: `
		harvester = `admission webhook "validator.harvesterhci.io" denied the request: `
	)
	for name, tc := range map[string]struct {
		code           int32
		message, class string
	}{
		"snapshot":           {422, kubeVirt + `Cannot update vm running state until snapshot "a" completes`, "temporary"},
		"restore":            {422, kubeVirt + `Cannot update VM runStrategy until restore "a" completes`, "temporary"},
		"unpause":            {409, `Operation cannot be fulfilled on virtualmachine.kubevirt.io "a": VM snapshot is in progress`, "temporary"},
		"migration":          {422, kubeVirt + "Cannot handle volume requests while VMI migration is in progress", "temporary"},
		"Harvester's backup": {400, harvester + "vm n/a has a backup in progress; wait for it to finish", "temporary"},
		"webhook is down":    {500, `Internal error occurred: failed calling webhook "datavolume-mutate.cdi.kubevirt.io": no endpoints available`, "temporary"},
		"new quota":          {403, `persistentvolumeclaims "a" is forbidden: status unknown for quota: storage`, "temporary"},
		"new namespace":      {403, `pods "a" is forbidden: error looking up service account n/default: not found`, "temporary"},
		"invalid VMI":        {422, kubeVirt + "mismatch between volumes declared (2) and required (3)", "permanent"},
		"denial with a 500":  {500, harvester + "duplicate mac address present for vm a", "permanent"},
		"denial with a 409":  {409, harvester + "the volume is in use", "permanent"},
		"admission policy":   {422, `virtualmachines.kubevirt.io "a" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no`, "permanent"},
		"schema":             {422, `VirtualMachine.kubevirt.io "a" is invalid: spec.template: Required value`, "permanent"},
		"quota":              {403, `virtualmachines.kubevirt.io "a" is forbidden: exceeded quota: q`, "permanent"},
		"concurrent update":  {409, `Operation cannot be fulfilled on virtualmachines.kubevirt.io "a": the object has been modified`, "conflict"},
		"failed patch test":  {422, "the server rejected our request due to an error in our request", "conflict"},
		"etcd is down":       {500, "etcdserver: request timed out", ""},
		"virt-api is down":   {503, "the server is currently unable to handle the request", ""},
		"throttled":          {429, "too many requests", ""},
	} {
		err := statusError(tc.code, tc.message)
		require.Equal(t, tc.class, classOf(fmt.Errorf("context: %w", err)), name)
		require.Equal(t, tc.class, classOf(apierrors.NewInternalError(err)), "%s, from virt-api", name)
	}
	require.Equal(t, "conflict", classOf(statusError(500, `Internal error occurred: virtualmachineinstances.kubevirt.io "a" not found`)))
	require.Empty(t, classOf(context.DeadlineExceeded))
}

func TestQuotedRefusalHasNoWrapperAndNoAddress(t *testing.T) {
	const denied = `admission webhook "a" denied the request: no`
	require.Equal(t, denied, StatusMessage(apierrors.NewInternalError(statusError(400, denied))))
	require.Equal(t, `failed calling webhook "a"`, StatusMessage(statusError(500, `Internal error occurred: failed calling webhook "a": dial tcp 192.0.2.1:443`)))
}

func TestQuotedRefusalKeepsOnlyTheHostOfAURL(t *testing.T) {
	denied := apierrors.NewBadRequest(`source "https://img.example.test/byapikey/s3cret/live.iso" is not allowed`)
	require.Equal(t, `source "https://img.example.test" is not allowed`, StatusMessage(denied))
}
