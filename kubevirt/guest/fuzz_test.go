package guest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func FuzzAnnotations(f *testing.F) {
	for _, value := range []string{"", "true", "always", "1m30s", "-1s", "3", "installer after=1s then=stay"} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		defaults := guest.Behaviour{BootDelay: time.Second}
		for _, key := range []string{guest.KeyBootDelay, guest.KeyReady, guest.KeyAgent, guest.KeyCrash} {
			annotations := map[string]string{key: value}
			b, err := guest.ParseBehaviour(annotations, defaults)
			require.GreaterOrEqual(t, min(b.BootDelay, b.CrashAfter), time.Duration(0))
			require.Equal(t, err == nil, guest.Check(annotations) == nil)
			if err != nil {
				require.Equal(t, defaults, b)
			}
		}
		if content, found, _ := guest.ImageContent([]byte("GUEST-CONTENT " + value)); found {
			require.NoError(t, guest.Check(map[string]string{guest.KeyContent: content.String()}))
		}
		for _, key := range []string{guest.KeyBoots, guest.KeyBootedFrom, guest.KeyProgram, guest.KeyInstalled} {
			status := map[string]string{guest.KeyBoots: "1", guest.KeyBootedAt: at(0).Format(time.RFC3339), guest.KeyBootedFrom: installed.Devices[0].Name}
			status[key] = value
			if g, ok := guest.Restore(installed, defaults, status); ok {
				again, ok := guest.Restore(installed, defaults, g.Results(at(5)))
				require.True(t, ok)
				require.Equal(t, g.Results(at(5)), again.Results(at(5)))
			}
		}
	})
}
