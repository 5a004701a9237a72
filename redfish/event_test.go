package redfish_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
)

func TestEventsUseRegistryMessages(t *testing.T) {
	task := redfish.Task{ID: "cp1.node-0.a1", System: "cp1.node-0", Name: "Reset On", State: redfish.TaskCompleted}
	schemas := conformance.FromEnv(t)
	tests := map[string]struct {
		occurrence   redfish.VMEvent
		message, uri string
	}{
		"on":             {redfish.VMEvent{Power: redfish.PowerOn}, "ResourceEvent.1.4.ResourcePoweredOn", node0},
		"powering on":    {redfish.VMEvent{Power: redfish.PowerPoweringOn}, "ResourceEvent.1.4.ResourcePoweringOn", node0},
		"powering off":   {redfish.VMEvent{Power: redfish.PowerPoweringOff}, "ResourceEvent.1.4.ResourcePoweringOff", node0},
		"paused":         {redfish.VMEvent{Power: redfish.PowerPaused}, "ResourceEvent.1.4.ResourcePaused", node0},
		"well":           {redfish.VMEvent{Health: redfish.HealthOK}, "ResourceEvent.1.4.ResourceStatusChangedOK", node0},
		"created":        {redfish.VMEvent{Created: true}, "ResourceEvent.1.4.ResourceCreated", node0},
		"removed":        {redfish.VMEvent{Removed: true}, "ResourceEvent.1.4.ResourceRemoved", node0},
		"moved":          {redfish.VMEvent{Moved: true}, "ResourceEvent.1.4.ResourceChanged", node0},
		"member":         {redfish.VMEvent{Member: true}, "ResourceEvent.1.4.ResourceChanged", node0},
		"boot":           {redfish.VMEvent{Boot: true}, "ResourceEvent.1.4.ResourceChanged", node0},
		"medium":         {redfish.VMEvent{Media: redfish.MediaCd}, "ResourceEvent.1.4.ResourceChanged", node0 + "/VirtualMedia/Cd"},
		"import failed":  {redfish.VMEvent{Media: redfish.MediaCd, Health: redfish.HealthCritical}, "ResourceEvent.1.4.ResourceStatusChangedCritical", node0 + "/VirtualMedia/Cd"},
		"task completed": {redfish.VMEvent{Task: &task}, "TaskEvent.1.0.TaskCompletedOK", "/redfish/v1/TaskService/Tasks/cp1.node-0.a1"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := newStreamEnv(t)
			l := s.open(t, "operator")
			s.backend.emit("cp1.node-0", tc.occurrence)
			_, event := l.readEvent(t)
			record := onlyRecord(t, event)
			require.Equal(t, tc.message, record["MessageId"])
			require.Equal(t, tc.uri, origin(record))
			require.NotEmpty(t, record["Message"])
			require.NotContains(t, record["Message"], "%!")
			text, err := json.Marshal(event)
			require.NoError(t, err)
			require.NoError(t, schemas.Event(text))
		})
	}
}

// Sequential IDs would reveal activity on hidden VMs.
func TestEventIDsAreRandom(t *testing.T) {
	s := newStreamEnv(t)
	operator := s.open(t, "operator")
	ids := map[string]bool{}
	for range 20 {
		s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
		id, event := operator.readEvent(t)
		require.Regexp(t, `^id: [0-9a-f]{16}\n$`, id)
		require.Equal(t, strings.TrimSpace(id[len("id: "):]), onlyRecord(t, event)["EventId"])
		require.Equal(t, onlyRecord(t, event)["EventId"], event["Id"])
		ids[id[:len("id: ")+8]] = true
	}
	require.Len(t, ids, 20, "IDs share no prefix")
}

// Only administrators of all chassis receive test events.
func TestSubmitTestEvent(t *testing.T) {
	s := newStreamEnv(t)
	admin, operator := s.open(t, "admin"), s.open(t, "operator")
	const action = "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent"
	body := `{"MessageId":"ResourceEvent.1.4.TestMessage","EventId":"a\nid: 7","Message":"m","OriginOfCondition":"/redfish/v1/Systems/cp2.node-0","MessageSeverity":"Warning"}`
	require.Equal(t, http.StatusForbidden, serve(s, request(http.MethodPost, action, "operator", body)).Code)
	require.Equal(t, http.StatusNoContent, serve(s, request(http.MethodPost, action, "admin", body)).Code)
	_, event := admin.readEvent(t)
	record := onlyRecord(t, event)
	require.Equal(t, "a\nid: 7", record["EventId"])
	require.Equal(t, "Warning", record["Severity"])
	s.backend.emit("cp1.node-0", redfish.VMEvent{Boot: true})
	_, event = operator.readEvent(t)
	require.Equal(t, "ResourceEvent.1.4.ResourceChanged", onlyRecord(t, event)["MessageId"], "the test event was not for a user of one chassis")
	for name, body := range map[string]string{
		"nothing": `{}`, "no id": `{"Message":"m"}`, "wrong id": `{"MessageId":"x"}`, "unknown": `{"MessageId":"A.1.0.B","Nonsense":1}`,
		"severity": `{"MessageId":"A.1.0.B","MessageSeverity":"Bad"}`, "time": `{"MessageId":"A.1.0.B","EventTimestamp":"today"}`,
	} {
		require.Equal(t, http.StatusBadRequest, serve(s, request(http.MethodPost, action, "admin", body)).Code, name)
	}
}
