package kubeapi

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func FuzzRefusalHasOneClass(f *testing.F) {
	f.Add(int32(500), wrapperPrefix+`failed calling webhook "a": Post "https://a.svc?timeout=10s"`)
	f.Add(int32(500), wrapperPrefix+`Operation cannot be fulfilled on virtualmachines "a"`)
	f.Add(int32(409), `admission webhook "a" denied the request: already underway`)
	f.Add(int32(403), `User "system:serviceaccount:a:b" cannot patch resource "virtualmachines"`)
	f.Fuzz(func(t *testing.T, code int32, message string) {
		err := &apierrors.StatusError{ErrStatus: metav1.Status{Code: code, Message: message}}
		classes := slices.DeleteFunc([]bool{IsTemporary(err), IsPermanent(err), IsConflict(err)}, func(is bool) bool { return !is })
		require.LessOrEqual(t, len(classes), 1)
		if shown := StatusMessage(err); !strings.HasPrefix(shown, webhookFailure) {
			require.NotRegexp(t, `\?\w`, shown, "a query may be a credential")
		}
		var refusal *redfish.Refusal
		require.ErrorAs(t, Denied(err), &refusal)
		require.Regexp(t, `^[\w ./'-]+$`, refusal.Reason, "it must not name the service account")
	})
}
