package comparison

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
)

// Paths below /redfish/v1.
const (
	systemPath = "/Systems/vms.a"
	cdPath     = systemPath + "/VirtualMedia/Cd"
	usbPath    = systemPath + "/VirtualMedia/USBStick"
)

const (
	// imageServer stands for the URL of each side's own image server.
	imageServer = "$IMAGES"
	// httpBootImage is only ever given as HttpBootUri.
	httpBootImage = imageServer + "/http.iso"

	// The IDs of boot options follow from the names of the devices.
	diskOption = "Boot7B1B"
	nicOption  = "Boot38D5"

	randomSteps = 60
)

// sequence is all that a seed decides. It depends on no response.
type sequence struct {
	setup setup
	steps []step
}

// step is a request, or finishImports.
type step struct {
	method, path, body string
	// tagFrom is the number of the GET whose ETag goes into If-Match, or 0. The first step has the number 1.
	tagFrom int
}

var finishImports = step{}

func (s step) String() string {
	if s == finishImports {
		return "the imports finish"
	}
	text := strings.TrimSpace(s.method + " " + s.path + " " + s.body)
	if s.tagFrom != 0 {
		text += fmt.Sprint(" with the ETag of step ", s.tagFrom)
	}
	return text
}

func generate(seed uint64) sequence {
	g := generator{Rand: rand.New(rand.NewPCG(seed, 0)), reads: map[string][]int{}}
	s := sequence{setup: g.setup()}
	for number := 1; number <= randomSteps; number++ {
		next := g.step()
		if next.method == http.MethodGet {
			g.reads[next.path] = append(g.reads[next.path], number)
		}
		s.steps = append(s.steps, next)
	}
	// Only a start shows what the last settings boot.
	s.steps = append(s.steps, finishImports, reset("ForceRestart"))
	return s
}

type generator struct {
	*rand.Rand
	// reads has the numbers of the GETs so far, by path.
	reads map[string][]int
}

// pick chooses evenly, so a value that is listed twice is twice as likely.
func pick[T any](g generator, values ...T) T { return values[g.IntN(len(values))] }

func (g generator) setup() setup {
	return setup{
		KubeVirt:    pick(g, "1.9", "1.8"),
		RunStrategy: pick(g, "Halted", "Always", "Manual", "RerunOnFailure"),
		UEFI:        pick(g, true, true, false),
		BlankDisk:   pick(g, true, false),
		OrderedDisk: pick(g, true, false),
		OwnCD:       pick(g, true, false, false, false),
	}
}

func (g generator) step() step {
	switch percent := g.IntN(100); {
	case percent < 34:
		return step{method: http.MethodGet, path: pick(g, systemPath, systemPath, systemPath, g.device())}
	case percent < 52:
		return g.override()
	case percent < 59:
		return g.otherSetting()
	case percent < 72:
		return g.insert()
	case percent < 81:
		return g.eject()
	case percent < 87:
		return finishImports
	default:
		return reset(pick(g, "On", "On", "ForceOn", "ForceOff", "ForceOff", "GracefulShutdown", "ForceRestart", "GracefulRestart",
			"PowerCycle", "PushPowerButton", "Pause", "Resume"))
	}
}

func (g generator) device() string { return pick(g, cdPath, cdPath, cdPath, cdPath, usbPath) }

func (g generator) override() step {
	target := fmt.Sprintf(`"BootSourceOverrideTarget": %q`, pick(g, "Cd", "Cd", "Cd", "Hdd", "Hdd", "Pxe", "None"))
	enabled := fmt.Sprintf(`"BootSourceOverrideEnabled": %q`, pick(g, "Once", "Once", "Once", "Continuous", "Continuous", "Disabled"))
	both := target + ", " + enabled
	return g.patch(systemPath, `{"Boot": {`+pick(g, both, both, both, target, enabled)+`}}`)
}

func (g generator) otherSetting() step {
	const once = `"BootSourceOverrideEnabled": "Once"`
	return g.patch(systemPath, pick(g,
		fmt.Sprintf(`{"Boot": {"BootSourceOverrideMode": %q}}`, pick(g, "UEFI", "Legacy")),
		fmt.Sprintf(`{"Boot": {"BootOrder": [%q, %q]}}`, pick(g, []any{diskOption, nicOption}, []any{nicOption, diskOption})...),
		fmt.Sprintf(`{"Boot": {"BootSourceOverrideTarget": "UefiBootNext", %s, "BootNext": %q}}`, once, pick(g, diskOption, nicOption)),
		fmt.Sprintf(`{"Boot": {"BootSourceOverrideTarget": "UefiHttp", %s, "HttpBootUri": %q}}`, once, httpBootImage),
	))
}

func (g generator) insert() step {
	device := g.device()
	body := fmt.Sprintf(`{"Image": "%s/%s.iso", "Inserted": true}`, imageServer, pick(g, "a", "b"))
	action := step{method: http.MethodPost, path: device + "/Actions/VirtualMedia.InsertMedia", body: body}
	return pick(g, action, action, g.patch(device, body))
}

func (g generator) eject() step {
	device := g.device()
	action := step{method: http.MethodPost, path: device + "/Actions/VirtualMedia.EjectMedia", body: `{}`}
	return pick(g, action, action, g.patch(device, `{"Image": null, "Inserted": false}`))
}

// patch mostly has the ETag of the last read, because a release refuses most older ones.
func (g generator) patch(path, body string) step {
	s := step{method: http.MethodPatch, path: path, body: body}
	if reads := g.reads[path]; len(reads) > 0 {
		last := reads[len(reads)-1]
		s.tagFrom = pick(g, last, last, last, last, pick(g, reads...), 0)
	}
	return s
}

func reset(resetType string) step {
	return step{method: http.MethodPost, path: systemPath + "/Actions/ComputerSystem.Reset", body: fmt.Sprintf(`{"ResetType": %q}`, resetType)}
}
