package vm

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func firstLine(out string) string {
	line, _, _ := strings.Cut(out, "\n")
	return line
}

func TestRefusalBeginsWithTheSelectionThatHasNothingToLose(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.markUsed(t, 0)
	for selection, harmless := range map[string]string{
		"prod":                        "--member prod-1,prod-2",
		"prod --dry-run":              "--member prod-1,prod-2",
		"prod --member prod-0,prod-2": "--member prod-2",
		"vm/prod-0 vm/prod-1":         "vm/prod-1",
		"-l vcp-cluster=prod":         "vm/prod-1 vm/prod-2",
	} {
		require.Regexp(t, "^prod-0 .*: "+harmless+"$", firstLine(s.boot(t, selection)), selection)
	}
	s.answerWith(func() string { return "n" })
	require.Regexp(t, ": --member prod-1,prod-2$", firstLine(s.boot(t, "prod")), "it also precedes the question")
	require.Zero(t, s.writes.Load())
	require.Equal(t, 2, strings.Count(s.boot(t, "prod --member prod-1,prod-2"), ": started"))
}

func TestVMWithAnAcceptedRiskIsNotOfferedAsHarmless(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.NotContains(t, s.run(t, "power on vm/prod-0"), "error")
	s.awaitSystem(t, "prod-0", func(r computerSystem) bool { return r.hasRisk(risk.GuestRunning) })
	s.markUsed(t, 1)
	require.Regexp(t, ": --member prod-2$", firstLine(s.boot(t, "prod --accept-risk DataOverwritten")))
	require.NotContains(t, s.boot(t, "prod --member prod-0,prod-1 --accept-risk DataOverwritten"), "--member")
}

func TestEveryRefusalSaysHowToAvoidARiskBeforeHowToAcceptIt(t *testing.T) {
	const flag = ".* --accept-risk "
	for want, r := range map[string]risk.Risk{
		"Wait.":        risk.New(risk.QuorumLoss, "It ends.", "Wait."),
		"blank disks":  risk.New(risk.DataOverwritten, "It is lost.", ""),
		"shut":         risk.New(risk.GuestRunning, "It runs.", ""),
		"--disk-first": risk.New(risk.InstallerRepeats, "It repeats.", "Annotate it."),
	} {
		vm := &tracker{targetBMC: targetBMC{target: &target{}}}
		require.Regexp(t, want+flag, vm.checkConsent([]risk.Risk{r}, change{}))
		fromServer := &bmcclient.StatusError{RemedyID: remedy.AcceptRisks, Risks: []risk.Risk{r}}
		require.Regexp(t, want+flag, withFlags(fromServer))
	}
	for id, words := range remedies {
		require.NotContains(t, strings.SplitAfter(words, ". ")[0], "--accept-risk", id)
	}
}
