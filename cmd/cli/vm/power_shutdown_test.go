package vm

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// startWithGracePeriod starts prod-0, which has no operating system and so ignores a shutdown.
func startWithGracePeriod(t *testing.T, seconds int) *testEnv {
	t.Helper()
	s := newTestEnv(t, passThrough)
	patch := fmt.Appendf(nil, `{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":%d}}}}`, seconds)
	require.NoError(t, s.cluster.Patch(t.Context(), s.VMs[0].DeepCopy(), client.RawPatch(types.MergePatchType, patch)))
	require.Regexp(t, "prod-0: On\n$", s.run(t, "power on vm/prod-0"))
	return s
}

func TestOnlyAGracefulResetWarnsFirstOfAMissingGracePeriod(t *testing.T) {
	s := startWithGracePeriod(t, 0)
	const field = "terminationGracePeriodSeconds"
	require.NotContains(t, s.run(t, "power restart vm/prod-0 --force"), field)
	require.NotContains(t, s.boot(t, "vm/prod-0 --accept-risk GuestRunning --dry-run"), field)
	require.Regexp(t, "(?s)warning: .*"+field+".*sending reset.*: On\n$", s.run(t, "power restart vm/prod-0"))
	require.Regexp(t, "(?s)warning: .*"+field+".*sending reset.*: Off\n$", s.run(t, "power off vm/prod-0"))
}

func TestEachGracefulResetThatEndsInAPowerCutSaysSo(t *testing.T) {
	s := startWithGracePeriod(t, 2)
	require.Regexp(t, ": On\nprod-0: warning: .*power was cut.*\n$", s.run(t, "power restart vm/prod-0"))
	require.Regexp(t, ": Off\nprod-0: warning: .*power was cut.*\n$", s.run(t, "power off vm/prod-0"))
	require.NotContains(t, s.run(t, "power on vm/prod-0"), "warning")
}
