package redfish

import (
	"context"
	"encoding/json"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// report sends a changed status to a client that has asked for it. It must not be called while copyOutput runs.
func (r *relay) report(ctx context.Context, state oem.ConsoleState, detail string) {
	status := oem.ConsoleStatus{State: state, Detail: detail}
	if !r.wantsStatus || status == r.reported {
		return
	}
	r.reported = status
	message, _ := json.Marshal(status) // strings always encode
	r.write(ctx, websocket.TextMessage, message)
}
