package vm

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// answerWith puts the commands on a terminal, and returns the questions that they ask.
func (s *testEnv) answerWith(answer func() string) *[]string {
	questions := new([]string)
	s.ask = func(_ context.Context, question string) (string, error) {
		*questions = append(*questions, question)
		return answer(), nil
	}
	return questions
}

func TestOnATerminalOnlyYesAcceptsTheRisks(t *testing.T) {
	s := newHealthyEnv(t, "Warn")
	for _, answer := range []string{"", "n", "yes please", "prod"} {
		questions := s.answerWith(func() string { return answer })
		require.Contains(t, s.run(t, "power off --force prod-0 prod-1"), "error: nothing was changed")
		require.Len(t, *questions, 1)
		require.Regexp(t, `^If you continue, you accept these risks:\n  prod-0, prod-1: The control plane has no quorum.*\nContinue\? \[y/N\] $`, (*questions)[0])
	}
	require.Zero(t, s.writes.Load())

	questions := s.answerWith(func() string { return "Y" })
	out := s.run(t, "power off --force prod-0 prod-1")
	require.Len(t, *questions, 1)
	require.NotContains(t, out, "has no quorum without these members", "the question has shown it")
	require.Equal(t, 2, strings.Count(out, ": Off\n"))
}

func TestAnswerReachesTheServerAsConsentToOverwrite(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	s.answerWith(func() string { return "yes" })
	out := s.boot(t, "prod-0")
	require.Contains(t, out, "prod-0: started")
	require.Equal(t, 1, strings.Count(out, "after the installer reboots"))
}

func TestRefusedBootPromisesNothing(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	require.NotContains(t, s.boot(t, "prod"), "after the installer reboots", "not even for the members that have no risk")
	s.answerWith(func() string { return "n" })
	require.NotContains(t, s.boot(t, "prod"), "after the installer reboots")
}

func TestNobodyIsAskedInADryRunOrIfAnotherCheckFails(t *testing.T) {
	s := newHealthyEnv(t, "Refuse")
	questions := s.answerWith(func() string { return "y" })
	require.Contains(t, s.boot(t, "prod-0 --dry-run"), "use --accept-risk DataOverwritten,GuestRunning")
	s.iso = s.images + "/missing.iso"
	require.Contains(t, s.boot(t, "prod-0"), "404")
	require.Empty(t, *questions)
}

func TestEveryUnambiguousNameOfAVMIsAccepted(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.addPlainVM(t, "plain", exposed)
	for _, name := range []string{"plain", "default.plain", "default/plain", "default.plain -n default", "plain default.prod-0"} {
		require.Regexp(t, "^NAME .*\nplain +Off", s.run(t, "power status "+name), name)
	}
	require.Regexp(t, "^MEMBER .*\nprod-0 ", s.run(t, "power status default/prod"))
	require.Contains(t, s.run(t, "power off plain"), "plain: Off\n")
	s.writes.Store(0)
	for line, want := range map[string]string{
		"off vm/default.plain":         "if default.plain is a system ID, write vm/plain -n default",
		"off default.plian":            `"plian" not found`,
		"off plian":                    "is no VM that you may see, and no control plane",
		"off vcp/plain --all":          "not found",
		"off plain --all":              "not found",
		"off plain --member plain":     "not found",
		"off default.plain -n other":   "write vm/plain -n default",
		"off default/plain -n other":   "is not in the namespace other",
		"off default.plain other.copy": "are in different namespaces",
		"off prod":                     "requires --member, or --all",
	} {
		require.Contains(t, s.run(t, "power "+line), want, line)
	}
	require.Zero(t, s.writes.Load())
}

func TestNameThatMeansTwoThingsIsNotGuessed(t *testing.T) {
	s := newTestEnv(t, passThrough)
	namesake, dotted := s.VMs[0].DeepCopy(), s.VMs[0].DeepCopy()
	namesake.Name, dotted.Name = "prod", "default.prod-1"
	s.Others = append(s.Others, namesake, dotted)
	require.Contains(t, s.run(t, "power status default.prod-1"), "is both a VM and a system ID")
	s.Plane.Spec.Replicas = 5
	require.Contains(t, s.run(t, "power status prod"), "member prod-3", "a missing member does not make it the VM's name")
}

func TestListSaysBelowItsTableWhatIsWrong(t *testing.T) {
	s := newHealthyEnv(t, "Warn")
	require.NotContains(t, s.run(t, "list -n default"), "error")
	require.NotContains(t, s.stderr.String(), "Critical")
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "prod-1-root"}}
	require.NoError(t, s.cluster.Delete(t.Context(), claim))
	s.awaitSystem(t, "prod-1", func(r computerSystem) bool { return r.hasRisk(risk.DiskDeleted) })
	require.NotContains(t, s.run(t, "list"), "Critical", "scripts read only the table")
	require.Regexp(t, "\n\ndefault/prod-1: Critical: .*prod-1-root", s.stderr.String())
	require.Contains(t, s.run(t, "list -o json"), `"severity": "Critical"`)
}
