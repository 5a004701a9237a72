package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// consoleLog requests the log of the serial console, and returns the name of the pod too.
func (s *testNS) consoleLog(vm, query string) (response, string) {
	s.Helper()
	pod := s.launcher(s.vmi(vm)).text("metadata", "name")
	return s.request(http.MethodGet, s.path(pods, pod)+"/log?container=guest-console-log"+query, nil), pod
}

func withDomain(edit func(domain map[string]any)) vmSpec {
	return vmSpec{edit: func(spec object) { edit(spec.at("template", "spec", "domain").(map[string]any)) }}
}

func TestFirmwareAnnouncesBootsInTheConsoleLog(t *testing.T) {
	s := gatesOn(t)
	for name, row := range map[string]struct {
		bootloader object
		want       string
	}{
		"uefi":        {object{"efi": object{"secureBoot": false}}, `(?m)^\S+Z BdsDxe: starting Boot0001 "UEFI Misc Device"`},
		"bios":        {object{"bios": object{"useSerial": true}}, `(?m)^\S+Z SeaBIOS .*\n\S+Z Booting from Hard Disk`},
		"silent-bios": {object{"bios": object{}}, `^\S+Z .* Linux version`},
	} {
		s.row(name, func(s *testNS) {
			s.startVM(name, withDomain(func(domain map[string]any) { domain["firmware"] = object{"bootloader": row.bootloader} }))
			log, _ := s.consoleLog(name, "&timestamps=true")
			require.Equal(s, "200", log.String())
			require.Regexp(s, row.want, log.raw)
		})
	}
}

func TestConsoleLogCanBeTurnedOff(t *testing.T) {
	s := gatesOn(t)
	for _, field := range []string{"logSerialConsole", "autoattachSerialConsole"} {
		name := strings.ToLower(field)
		s.row(name, func(s *testNS) {
			s.startVM(name, withDomain(func(domain map[string]any) { domain["devices"].(map[string]any)[field] = false }))
			log, pod := s.consoleLog(name, "")
			require.Equal(s, fmt.Sprintf("400 BadRequest: container guest-console-log is not valid for pod %s", pod), log.String())
		})
	}
}
