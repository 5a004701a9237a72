package clients

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/stmcginnis/gofish"
	"github.com/stmcginnis/gofish/schemas"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// installer is a client that reads the System once, and sends that ETag with its boot override.
type installer struct {
	insert     func(image string) error
	bootFromCD func() error
	powerOn    func() error
}

func TestGofish(t *testing.T) {
	t.Parallel()
	t.Run("override alone", func(t *testing.T) {
		testInstaller(t, func(t *testing.T, m *machine) installer { return connectGofish(t, m, false) })
	})
	t.Run("whole Boot object", func(t *testing.T) {
		testInstaller(t, func(t *testing.T, m *machine) installer { return connectGofish(t, m, true) })
	})
}

func TestPyghmi(t *testing.T) { testInstaller(t, connectPyghmi) }

func testInstaller(t *testing.T, connect func(*testing.T, *machine) installer) {
	t.Parallel()
	const content = "installer after=2s then=reboot"
	for name, awaitsImport := range map[string]bool{"during the import": false, "after the import": true} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t)
			image, endImport := harness.HoldDownloads(harness.GuestImage(content).Padded(64 << 10))
			client := connect(t, m)
			require.NoError(t, client.insert(harness.Serve(t, image).URL+"/boot.iso"))
			if awaitsImport {
				endImport()
				harness.Eventually(t, func() bool { return m.get(t, systemPath+"/VirtualMedia/Cd").at("Status", "State") == "Enabled" })
			}
			require.NoError(t, client.bootFromCD())
			require.Equal(t, 1, m.readsBeforePatch(t))
			require.NoError(t, client.powerOn())
			if !awaitsImport {
				endImport()
			}
			m.waitBoots(t, "cd", "root")
			require.Contains(t, m.guestLog(t), "installed=root")
		})
	}
	t.Run("after another client's override", func(t *testing.T) {
		m := newMachine(t)
		client := connect(t, m)
		require.NoError(t, client.insert(serveISO(t, content)))
		other := m.Do(t, "PATCH "+systemURI, object{"Boot": object{"BootSourceOverrideEnabled": "Once", "BootSourceOverrideTarget": "Pxe"}})
		require.Equal(t, http.StatusOK, other.Status, other.Text)
		require.ErrorContains(t, client.bootFromCD(), "PreconditionFailed")
		require.Equal(t, "Pxe", m.get(t, systemPath).at("Boot", "BootSourceOverrideTarget"))
	})
}

// readsBeforePatch counts the requests for the System that precede its first PATCH in the access log.
func (r replica) readsBeforePatch(t *testing.T) (reads int) {
	t.Helper()
	harness.Eventually(t, func() bool {
		reads = 0
		for _, record := range r.Log.Records(redfish.AccessRecord) {
			if record["path"] != systemURI {
				continue
			}
			if record["method"] == http.MethodPatch {
				return true
			}
			reads++
		}
		return false
	}, "the PATCH is not logged")
	return reads
}

// connectGofish leaves the library's defaults alone, except that it accepts the generated certificate.
func connectGofish(t *testing.T, m *machine, writesBootBack bool) installer {
	t.Helper()
	client, err := gofish.ConnectContext(t.Context(), gofish.ClientConfig{Endpoint: m.URL, Username: username, Password: password, Insecure: true})
	require.NoError(t, err)
	system, err := schemas.GetComputerSystem(client, systemURI)
	require.NoError(t, err)
	cd, err := schemas.GetVirtualMedia(client, systemURI+"/VirtualMedia/Cd")
	require.NoError(t, err)
	var boot schemas.Boot
	if writesBootBack {
		boot = system.Boot
	}
	boot.BootSourceOverrideEnabled = schemas.OnceBootSourceOverrideEnabled
	boot.BootSourceOverrideTarget = schemas.CdBootSource
	return installer{
		insert: func(image string) error {
			_, err := cd.InsertMedia(&schemas.VirtualMediaInsertMediaParameters{Image: image})
			return err
		},
		bootFromCD: func() error { return system.SetBoot(&boot) },
		powerOn: func() error {
			_, err := system.Reset(schemas.OnResetType)
			return err
		},
	}
}

// connectPyghmi uses the package that install.sh unpacks as a dependency of Ironic.
func connectPyghmi(t *testing.T, m *machine) installer {
	t.Helper()
	host, port, err := net.SplitHostPort(m.address())
	require.NoError(t, err)
	command := python(t, "-m", "pyghmi_calls", host, port, username, password, systemURI)
	input, err := command.StdinPipe()
	require.NoError(t, err)
	process := harness.Start(t, command)
	call := func(line string) error {
		seen := len(process.Out.String())
		_, err := fmt.Fprintln(input, line)
		require.NoError(t, err)
		harness.Eventually(t, func() bool { return strings.HasSuffix(process.Out.String()[seen:], "\n") }, "pyghmi does not finish %s", line)
		if result := process.Out.String()[seen:]; result != "ok\n" {
			return errors.New(result)
		}
		return nil
	}
	return installer{
		insert:     func(image string) error { return call("attach_remote_media " + image) },
		bootFromCD: func() error { return call("set_bootdev optical") },
		powerOn:    func() error { return call("set_power on") },
	}
}
