package harness

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The offset of another test process may lead it to the same port before the first one has bound it.
func TestFreeAddressIsReservedUntilTheTestEnds(t *testing.T) {
	first := FreeAddress(t)
	portsUsed.Add(-1)
	require.NotEqual(t, first, FreeAddress(t))
}
