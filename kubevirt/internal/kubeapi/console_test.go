package kubeapi

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnchangedAndEmptyScreenshotsAreSkipped(t *testing.T) {
	taken := []string{"a", "a", "", "a", "b", ""}
	s := &screenshots{next: func() (image []byte, err error) {
		if len(taken) == 0 {
			return nil, io.EOF
		}
		image, taken = []byte(taken[0]), taken[1:]
		return image, nil
	}}
	var received []string
	for image, err := s.Receive(); err == nil; image, err = s.Receive() {
		received = append(received, string(image))
	}
	require.Equal(t, []string{"a", "b"}, received)
}
