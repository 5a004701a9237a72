package model_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestWhatTheImporterSaysIsShownWithoutSecrets(t *testing.T) {
	medium := modeltest.Medium("importing").AsFailed(imagesource.Scrub(strings.Repeat("x", 2000)+"http://u:p@h.test/?t=s3cret"), modeltest.Noon)
	require.LessOrEqual(t, len(medium.Message), model.MaxMessageLength+3)
	require.NotContains(t, medium.String(), "u:p@")
}
