package model_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestAnnotationsThatShareWhatMustNotBeShared(t *testing.T) {
	for name, change := range map[string]func(medium *model.Medium){
		"with credentials":   func(medium *model.Medium) { medium.UserName = "me" },
		"unverified":         func(medium *model.Medium) { medium.Image, medium.Unverified = "https://img.example.test/a.iso", true },
		"of an unknown size": func(medium *model.Medium) { medium.Size = 0 },
		"an unknown image":   func(medium *model.Medium) { medium.Fingerprint = "" },
		"a name too many":    func(medium *model.Medium) { medium.Shared = model.SharedNames + 1 },
		"a negative name":    func(medium *model.Medium) { medium.Shared = -1 },
	} {
		medium := modeltest.SharedMedium(model.MediaImporting)
		change(medium)
		require.Zero(t, model.ParseMedium(medium.String()).Shared, name)
	}
	require.Equal(t, 1, model.ParseMedium(modeltest.SharedMedium(model.MediaImporting).String()).Shared)
}
