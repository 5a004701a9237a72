package media

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

var (
	canTray = model.Capabilities{EmptyTray: true}
	allowed = func(string) string { return "" }
	atNoon  = plan.MediaInput{Now: modeltest.Noon, Timeout: 30 * time.Minute, CheckURL: allowed, Caps: canTray, NodeOf: func(string) string { return "" }}
)
