package node

import (
	"image"
	"image/color"
	"image/draw"
	"strings"
	"time"

	"golang.org/x/image/font"
	"golang.org/x/image/font/basicfont"
	"golang.org/x/image/math/fixed"
	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

// The size of the screen in pixels, and of the margin around its text.
const (
	width, height = 640, 240
	margin        = 8
)

// renderScreen draws the guest's boot status. The background is blue after a disk boot, green after a CD or network
// boot, and red if nothing booted.
func (f *Fleet) renderScreen(vmi *v1.VirtualMachineInstance) *image.RGBA {
	var results map[string]string
	var recent []string
	f.withGuest(vmi, func(r *runningGuest, now time.Time) error {
		results, recent = r.Results(now), r.recent
		return nil
	})
	return drawText(background(vmi, results[guest.KeyBootedFrom]), screenText(vmi.Namespace+"/"+vmi.Name, results, recent))
}

func background(vmi *v1.VirtualMachineInstance, bootedFrom string) color.RGBA {
	for _, d := range vmi.Spec.Domain.Devices.Disks {
		if d.Name == bootedFrom && d.CDRom == nil {
			return color.RGBA{B: 0x80, A: 0xff}
		}
	}
	if bootedFrom == guest.NothingBooted {
		return color.RGBA{R: 0x80, A: 0xff}
	}
	return color.RGBA{G: 0x60, A: 0xff}
}

func screenText(name string, results map[string]string, recent []string) []string {
	lines := []string{
		"machine " + name,
		"boot " + results[guest.KeyBoots] + " at " + results[guest.KeyBootedAt],
		"booted from " + results[guest.KeyBootedFrom],
		"runs " + results[guest.KeyProgram],
	}
	if results[guest.KeyHanging] != "" {
		lines = append(lines, "hangs")
	}
	return append(append(lines, ""), recent...)
}

// drawText draws lines on a background, clipped to the screen.
func drawText(bg color.Color, lines []string) *image.RGBA {
	m := image.NewRGBA(image.Rect(0, 0, width, height))
	draw.Draw(m, m.Bounds(), image.NewUniform(bg), image.Point{}, draw.Src)
	face := basicfont.Face7x13
	pen := font.Drawer{Dst: m, Src: image.White, Face: face}
	for i, line := range lines {
		pen.Dot = fixed.P(margin, margin+face.Ascent+i*face.Height)
		pen.DrawString(strings.Map(printable, line))
	}
	return m
}

func printable(r rune) rune {
	if r < ' ' || r > '~' {
		return '?'
	}
	return r
}
