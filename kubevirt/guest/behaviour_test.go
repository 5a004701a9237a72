package guest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func TestAnnotationsOverrideDefaultBehaviour(t *testing.T) {
	defaults := guest.Behaviour{BootDelay: time.Second, AgentDelay: 2 * time.Second, ShutdownDelay: 3 * time.Second}
	for name, tc := range map[string]struct {
		annotations map[string]string
		want        func(*guest.Behaviour)
		errs        []string
	}{
		"nothing": {nil, func(*guest.Behaviour) {}, nil},
		"all": {map[string]string{
			guest.KeyBootDelay: "0s", guest.KeyAgentDelay: "1m", guest.KeyShutdownDelay: "5ms", guest.KeyPXETimeout: "2s", guest.KeyAgent: "always",
			guest.KeyIgnoreACPI: "true", guest.KeyStartFail: "true", guest.KeyTrayLocked: "true", guest.KeyReady: "false", guest.KeyCrash: "7s",
		}, func(b *guest.Behaviour) {
			*b = guest.Behaviour{AgentDelay: time.Minute, ShutdownDelay: 5 * time.Millisecond, PXETimeout: 2 * time.Second, Agent: guest.Everywhere,
				IgnoreACPI: true, StartFail: true, TrayLocked: true, NotReady: true, Crash: true, CrashAfter: 7 * time.Second}
		}, nil},
		"explicit defaults": {map[string]string{guest.KeyAgent: "true", guest.KeyReady: "true", guest.KeyIgnoreACPI: "false", guest.KeyCrash: "false"}, func(*guest.Behaviour) {}, nil},
		"immediate crash":   {map[string]string{guest.KeyCrash: "true"}, func(b *guest.Behaviour) { b.Crash = true }, nil},
		"no agent":          {map[string]string{guest.KeyAgent: "false"}, func(b *guest.Behaviour) { b.Agent = guest.Nowhere }, nil},
		"invalid values": {map[string]string{guest.KeyBootDelay: "long", guest.KeyAgent: "perhaps", guest.KeyStartFail: "yes", guest.KeyShutdownDelay: "4s", guest.KeyCrash: "-1s"},
			func(b *guest.Behaviour) { b.ShutdownDelay = 4 * time.Second },
			[]string{`boot-delay: invalid value "long": must be a non-negative duration`, `agent: invalid value "perhaps"`, `start-fail: invalid value "yes"`, `crash: invalid value "-1s"`}},
	} {
		t.Run(name, func(t *testing.T) {
			want := defaults
			tc.want(&want)
			got, err := guest.ParseBehaviour(tc.annotations, defaults)
			require.Equal(t, want, got)
			if tc.errs == nil {
				require.NoError(t, err)
			}
			for _, text := range tc.errs {
				require.ErrorContains(t, err, text)
			}
		})
	}
}

func TestCheckRejectsInvalidAnnotations(t *testing.T) {
	for key, tc := range map[string]struct{ value, want string }{
		guest.KeyBootDelay:            {"5s", ""},
		guest.KeyContentOf + "root":   {"os", ""},
		guest.KeyContent:              {"blank", ""},
		guest.KeyNodeDown:             {"true", ""},
		"kubectl.kubernetes.io/other": {"x", ""},
		guest.Prefix + "boot-time":    {"5s", "unknown annotation guest.kubevirt-redfish.io/boot-time"},
		guest.KeyContentOf:            {"os", "unknown annotation guest.kubevirt-redfish.io/content."},
		guest.KeyContentOf + "disk":   {"none", `content.disk: unknown content "none"`},
		guest.KeyShutdownDelay:        {"x", "non-negative duration"},
		guest.KeyDo:                   {"dance", `unknown guest action "dance"`},
	} {
		t.Run(key, func(t *testing.T) {
			err := guest.Check(map[string]string{key: tc.value})
			if tc.want == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, tc.want)
		})
	}
}
