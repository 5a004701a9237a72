package node

import (
	"image"
	"image/color"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

func TestScreenShowsTheBootRecordAsText(t *testing.T) {
	t.Parallel()
	blue := color.RGBA{B: 0x80, A: 0xff}
	results := map[string]string{guest.KeyBoots: "2", guest.KeyBootedFrom: "root", guest.KeyProgram: "os"}
	lines := screenText("ns/vm", results, []string{"boot=2 from=root"})
	require.Contains(t, lines, "machine ns/vm")
	require.Contains(t, lines, "booted from root")
	require.Contains(t, lines, "boot=2 from=root")

	screen := drawText(blue, lines)
	require.Equal(t, blue, screen.RGBAAt(0, 0))
	require.Equal(t, drawText(blue, lines[:1]).SubImage(lineBounds(0)), drawText(blue, []string{"machine ns/vm"}).SubImage(lineBounds(0)))
	for i, line := range lines {
		require.Equal(t, line != "", hasText(screen.SubImage(lineBounds(i)).(*image.RGBA), blue), "line %d: %q", i, line)
	}
	other := drawText(blue, []string{"machine ns/vn"})
	require.NotEqual(t, screen.SubImage(lineBounds(0)), other.SubImage(lineBounds(0)), "another letter looks different")
}

func lineBounds(i int) image.Rectangle { return image.Rect(0, margin+13*i, width, margin+13*(i+1)) }

func hasText(m *image.RGBA, bg color.RGBA) bool {
	for y := m.Rect.Min.Y; y < m.Rect.Max.Y; y++ {
		for x := m.Rect.Min.X; x < m.Rect.Max.X; x++ {
			if m.RGBAAt(x, y) != bg {
				return true
			}
		}
	}
	return false
}
