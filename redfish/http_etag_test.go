package redfish_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const onceCd = `{"Boot":{"BootSourceOverrideEnabled":"Once","BootSourceOverrideTarget":"Cd"}}`

func readETag(t *testing.T, s http.Handler, uri string) string {
	t.Helper()
	return decodeOK(t, serve(s, get("admin", uri)))["@odata.etag"].(string)
}

func patchIfMatch(s http.Handler, uri, etag, body string) int {
	return serve(s, withHeader(request(http.MethodPatch, uri, "admin", body), "If-Match", etag)).Code
}

// setBootOrder takes names of devices. The virtual CD is "cd", or "cd2" with a later insertion.
func (m *fakeMachine) setBootOrder(order string) {
	cd := redfish.BootDevice{ID: fakeCD, Source: redfish.BootCd}
	devices := map[string]redfish.BootDevice{
		"cd": cd, "cd2": cd, "own": {ID: "own", Source: redfish.BootCd},
		"root": {ID: "root", Source: redfish.BootHdd}, "nic": {ID: "default", Source: redfish.BootPxe},
	}
	m.Boot.Devices = nil
	for name := range strings.FieldsSeq(order) {
		m.Boot.Devices = append(m.Boot.Devices, devices[name])
		if devices[name] == cd {
			m.VirtualCD.Insertion = name
		}
	}
	m.version.Object++
}

func TestStatusDoesNotFailIfMatch(t *testing.T) {
	for uri, body := range map[string]string{
		node0:                    onceCd,
		node0 + "/SecureBoot":    `{"SecureBootEnable":false}`,
		node0 + "/Bios/Settings": `{"Attributes":{"BootMode":"UEFI"}}`,
		emptyCD:                  `{"Inserted":false}`,
		chassis + "cp1.node-0":   `{"AssetTag":"a"}`,
	} {
		t.Run(uri, func(t *testing.T) {
			f := newBackend()
			etag := readETag(t, redfish.New(options(f)), uri)
			m := f.machines[0]
			m.Power = redfish.PowerOff
			m.Firmware.SecureNow = false
			m.MemoryMiB *= 2
			m.Media[0].Status.Health = redfish.HealthWarning

			replica := redfish.New(options(f))
			for _, form := range []string{etag, "W/" + etag, strings.Trim(etag, `"`), `"x", ` + etag} {
				require.Equal(t, http.StatusOK, patchIfMatch(replica, uri, form, body), form)
			}
			require.Equal(t, http.StatusOK, serve(replica, withHeader(get("admin", uri), "If-None-Match", etag)).Code)
		})
	}
}

func TestChangedSettingFailsIfMatch(t *testing.T) {
	for name, change := range map[string]func(*fakeMachine){
		"target":         func(m *fakeMachine) { m.Boot.Target = redfish.BootPxe },
		"next":           func(m *fakeMachine) { m.Boot.Next = m.Boot.Devices[0] },
		"mode":           func(m *fakeMachine) { m.Firmware.UEFI = false },
		"asset tag":      func(m *fakeMachine) { m.AssetTag = "other" },
		"query of a URL": func(m *fakeMachine) { m.Boot.HTTPURI += "2" },
		"recreated VM":   func(m *fakeMachine) { m.KubeVirt.UID = "vm-2" },
	} {
		f := newBackend()
		f.machines[0].Boot.HTTPURI = iso
		etag := readETag(t, redfish.New(options(f)), node0)
		change(f.machines[0])
		require.Equal(t, http.StatusPreconditionFailed, patchIfMatch(redfish.New(options(f)), node0, etag, onceCd), name)
		require.Empty(t, f.machines[0].changes, name)
	}
}

func TestIfMatchTellsMediaFromReordering(t *testing.T) {
	for name, test := range map[string]struct {
		read, now string
		want      int
	}{
		"inserted":                  {"root nic", "root nic cd", 200},
		"inserted without a disk":   {"", "cd", 200},
		"ejected":                   {"root nic cd", "root nic", 200},
		"ejected from the front":    {"cd root nic", "root nic", 200},
		"replaced in its drive":     {"cd root nic", "cd2 root nic", 200},
		"replaced with a new drive": {"cd root nic", "root nic cd2", 200},
		"moved to the front":        {"root nic cd", "cd root nic", 412},
		"moved to the middle":       {"cd root nic", "root cd nic", 412},
		"moved to the end":          {"cd root nic", "root nic cd", 412},
		"inserted and moved":        {"root nic", "cd root nic", 412},
		"replaced and moved":        {"cd root nic", "root cd2 nic", 412},
		"ejected and reordered":     {"root nic cd", "nic root", 412},
		"the VM's own CD moved":     {"root own", "own root", 412},
	} {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			s := redfish.New(options(f))
			f.machines[0].setBootOrder(test.read)
			etag := readETag(t, s, node0)
			f.machines[0].setBootOrder(test.now)
			require.Equal(t, test.want, patchIfMatch(s, node0, etag, onceCd))
		})
	}
}

func TestSystemCanBeWrittenBackAfterAChangeOfMedia(t *testing.T) {
	for read, now := range map[string]string{"root nic": "root nic cd", "root nic cd": "root nic", "cd root nic": "root nic"} {
		t.Run(read, func(t *testing.T) {
			f := newBackend()
			s, m := redfish.New(options(f)), f.machines[0]
			m.setBootOrder(read)
			m.Boot.Next = m.Boot.Devices[0]
			first := serve(s, get("admin", node0))
			m.setBootOrder(now)
			require.Equal(t, http.StatusOK, patchIfMatch(s, node0, first.Header().Get("ETag"), first.Body.String()))
			require.Nil(t, m.changes[0].Order)
		})
	}
}

func TestAbsentCDCannotBeMovedForward(t *testing.T) {
	f := newBackend()
	s, m := redfish.New(options(f)), f.machines[0]
	m.setBootOrder("cd")
	cd := jsonAt(t, decodeOK(t, serve(s, get("admin", node0))), "Boot", "BootOrder", 0).(string)
	m.setBootOrder("root nic")
	require.Equal(t, http.StatusBadRequest, serve(s, patch(node0, bootBody(`"BootOrder":["`+cd+`","Boot7B1B","BootA2D5"]`))).Code)
	require.Equal(t, http.StatusBadRequest, serve(s, patch(node0, bootBody(`"BootNext":"`+cd+`"`))).Code)
	require.Equal(t, http.StatusOK, serve(s, patch(node0, bootBody(`"BootOrder":["BootA2D5","Boot7B1B","`+cd+`"]`))).Code)
	require.Equal(t, []redfish.Change{{Order: []string{"default", "root"}}}, m.changes)
}

func TestETagBelongsToOneResource(t *testing.T) {
	const eject = `{"Inserted":false}`
	s := redfish.New(options(newBackend()))
	for source, want := range map[string]int{
		node0 + "/VirtualMedia/cdrom0":                 200,
		chassis + "cp1/Systems/node-0/VirtualMedia/Cd": 200,
		emptyCD + "?$select=Status":                    200,
		node0 + "/VirtualMedia/USBStick":               412,
		system + "cp1.off/VirtualMedia/Cd":             412,
	} {
		require.Equal(t, want, patchIfMatch(s, emptyCD, readETag(t, s, source), eject), source)
	}
}

func TestAlteredETagFailsIfMatch(t *testing.T) {
	f := newBackend()
	f.machines[0].setBootOrder("cd root nic")
	s := redfish.New(options(f))
	etag := readETag(t, s, node0)
	for i := range etag {
		for _, altered := range []string{etag[:i], etag[i+1:], etag[:i] + etag[i+1:], etag[:i] + "x" + etag[i:]} {
			require.Equal(t, http.StatusPreconditionFailed, patchIfMatch(s, node0, altered, onceCd), altered)
		}
	}
}

func TestHashOfTheBodyAloneDoesNotAllowAPatch(t *testing.T) {
	s := redfish.New(options(newBackend()))
	hash, _, hasChecksum := strings.Cut(strings.Trim(readETag(t, s, node0), `"`), ".")
	require.True(t, hasChecksum)
	require.Equal(t, http.StatusPreconditionFailed, patchIfMatch(s, node0, `"`+hash+`"`, onceCd))
}

func TestRedactedETagDoesNotDependOnTheSecret(t *testing.T) {
	for _, uri := range []string{system + "cp2.node-0", system + "cp2.node-0/VirtualMedia/Cd"} {
		etagWith := func(image string) any {
			f := newBackend()
			for _, m := range f.machines {
				m.Boot.HTTPURI = image
				m.Media[0].Image = image
			}
			return decodeOK(t, serve(redfish.New(options(f)), get("reader", uri)))["@odata.etag"]
		}
		require.Equal(t, etagWith(iso), etagWith(iso+"2"), uri)
	}
}

// If-Match protects the properties in @Redfish.WriteableProperties, so a setter that is not listed would be unprotected.
func TestEverySetterIsListedAsWriteable(t *testing.T) {
	s := newWriteEnv(t)
	samples := map[string]string{
		"Chassis": chassis + "cp1.node-0", "ManagerAccount": createdAccount,
		"EventDestination": s.send(subscribeTo, subscriptionBody("")).Header().Get("Location"),
	}
	for _, op := range redfish.Operations() {
		if op.Method != http.MethodPatch {
			continue
		}
		uri, found := samples[op.Type]
		if !found {
			uri, found = targets()[0].expandURI(op.Path)
		}
		require.True(t, found, "%s needs a sample", op.Path)
		var listed []string
		walkWriteable(nil, decodeOK(t, s.send("GET "+uri, "")), func(path []string, _ map[string]any, names []any) {
			for _, name := range names {
				listed = append(listed, strings.TrimPrefix(strings.Join(path, "/")+"/"+name.(string), "/"))
			}
		})
		_, setters, _ := strings.Cut(errorMessage(t, s.send("PATCH "+uri, "{}")), "The writable properties are: ")
		setters, _, _ = strings.Cut(setters, ".")
		require.ElementsMatch(t, strings.Split(setters, ", "), listed, uri)
	}
}

func TestIfMatchProtectsTheServiceSettings(t *testing.T) {
	for _, test := range []struct{ uri, body string }{
		{createdAccount, `{"RoleId":"Operator"}`},
		{createdAccount, `{"Oem":{"KubeVirt":{"Chassis":["cp1"]}}}`},
		{sessionService, `{"SessionTimeout":777}`},
	} {
		s, _ := withAccount(t)
		etag := readETag(t, s, test.uri)
		require.Equal(t, http.StatusOK, patchIfMatch(s, test.uri, etag, test.body), test.body)
		require.Equal(t, http.StatusPreconditionFailed, patchIfMatch(s, test.uri, etag, test.body), test.body)
	}
}
