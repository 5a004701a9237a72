package redfish_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The legacy implementation and an edit of the VM can store URLs that InsertMedia rejects.
func TestReadOnlyUserSeesNoSecretOfAnImageURL(t *testing.T) {
	for image, want := range map[string]string{
		"https://img.example.test:6183/s3cret.iso":       "https://img.example.test:6183",
		"https://img.example.test/byapikey/s3cret/a.iso": "https://img.example.test",
		"https://img.example.test/a.iso?key=s3cret":      "https://img.example.test",
		"img.example.test/s3cret.iso":                    "(not shown)",
		"https://img.example.test?key=/s3cret":           "https://img.example.test",
		"https://img.example.test/a.iso#s3cret":          "(not shown)",
		"https://me:s3cret@img.example.test/a.iso":       "(not shown)",
		"https://img.example.test/%zz.iso?key=s3cret":    "(not shown)",
	} {
		t.Run(image, func(t *testing.T) {
			b := newBackend()
			for _, m := range b.machines {
				m.Boot.HTTPURI, m.Media = image, []redfish.VirtualMedia{{ID: redfish.MediaCd, Image: image}}
			}
			s := redfish.New(options(b))
			for uri, path := range map[string][]any{
				system + "cp2.node-0": {"Boot", "HttpBootUri"}, system + "cp2.node-0/VirtualMedia/Cd": {"Image"}, manager + "cp2.node-0/VirtualMedia?only": {"Image"},
			} {
				require.Equal(t, image, jsonAt(t, decodeOK(t, serve(s, get("admin", uri))), path...))
				response := serve(s, get("reader", uri))
				require.NotContains(t, response.Body.String(), "s3cret")
				require.Equal(t, want, jsonAt(t, decodeOK(t, response), path...))
			}
		})
	}
}

// unreviewedBackend cannot tell whether a caller may insert media.
type unreviewedBackend struct{ *fakeBackend }

func (b unreviewedBackend) Machine(principal auth.Principal, id redfish.SystemID) (redfish.Machine, error) {
	m, err := b.fakeBackend.Machine(principal, id)
	return unreviewedMachine{m}, err
}

type unreviewedMachine struct{ redfish.Machine }

func (unreviewedMachine) AuthorizeMedia(context.Context) error { return redfish.ErrUnavailable }

func TestOnlyAnImageURLNeedsAnAccessReview(t *testing.T) {
	for image, status := range map[string]int{"": http.StatusOK, "https://img.example.test/a.iso": http.StatusServiceUnavailable} {
		b := newBackend()
		b.machines[0].Boot.HTTPURI = image
		opts := options(b)
		opts.Backend = unreviewedBackend{b}
		require.Equal(t, status, serve(redfish.New(opts), get("admin", node0)).Code, image)
	}
}
