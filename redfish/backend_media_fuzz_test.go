package redfish

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// FuzzStoredImage covers the image in an annotation, which no request has validated.
func FuzzStoredImage(f *testing.F) {
	for _, image := range []string{"https://u:p@img.example.test/a.iso?key=1#b", "http://[2001:db8::1]:80/?", "upload:a%20b", "%", "a/b?.iso"} {
		f.Add(image)
	}
	f.Fuzz(func(t *testing.T, image string) {
		require.NotRegexp(t, `^https?://[^/?#]*@|\?[^#]|#.`, withoutSecrets(image))
		require.Regexp(t, `^(https?://[^/?#@]+)?$`, serverOf(image))
		require.Equal(t, image+".iso", imageName(oem.UploadImage(image+".iso")))
		if isImageURL(image) {
			require.NotEmpty(t, imageName(image), "clients take an empty name for an empty device")
		}
	})
}
