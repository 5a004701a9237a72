package process

import (
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

const eventsConfig = `
system_id_convention: enhanced
chassis: [{name: fleet-1, namespace: fleet-1}]
authentication: {users: [{username: admin, password: password-A, role: Administrator, chassis: ["*"]}]}
datavolume: {sources: {networks: [127.0.0.1/32]}}
events: {destinations: {networks: [127.0.0.1/32]}}
`

type event struct {
	EventID, MessageID string
	MessageArgs        []string
}

// eventReceiver accepts each POST after a delay.
type eventReceiver struct {
	delay  time.Duration
	mu     sync.Mutex
	events []event
}

func (r *eventReceiver) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	var body struct{ Events []event }
	text, _ := io.ReadAll(request.Body) // an incomplete body is no JSON
	if json.Unmarshal(text, &body) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	time.Sleep(r.delay)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.events = append(r.events, body.Events...)
}

// before returns the events before the test event with that ID, and whether that has arrived.
func (r *eventReceiver) before(id string) ([]event, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, e := range r.events {
		if e.EventID == id {
			return r.events[:i], true
		}
	}
	return nil, false
}

// poweredOn counts the systems that have that event.
func (r *eventReceiver) poweredOn() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	systems := map[string]bool{}
	for _, e := range r.events {
		if strings.HasSuffix(e.MessageID, ".ResourcePoweredOn") {
			systems[e.MessageArgs[0]] = true
		}
	}
	return len(systems)
}

func TestDistantReceiverGetsEveryEventOfABootOf100VMs(t *testing.T) {
	tier.Full(t, "it boots 100 VMs")
	t.Parallel()
	const vms = 100
	simulator := simcluster.Start(t, sim.Options{Fleet: sim.Generate(4 * vms), Delays: &sim.Delays{}}) // those in fleet-1 are off
	c := cluster{Server: simulator, config: harness.File(t, eventsConfig), kubeconfig: simcluster.Kubeconfig(t, simulator)}
	s := c.serve(t)
	admin := login(s, "admin", "password-A")
	near, distant := &eventReceiver{}, &eventReceiver{delay: 50 * time.Millisecond}
	for _, r := range []*eventReceiver{distant, near} {
		admin.Must(t, "POST /EventService/Subscriptions", map[string]string{"Destination": harness.Serve(t, r).URL, "Protocol": "Redfish"})
	}
	flush := func(id string) (ofNear, ofDistant []event) {
		admin.Must(t, "POST /EventService/Actions/EventService.SubmitTestEvent", map[string]string{"MessageId": "A.1.0.B", "EventId": id})
		harness.Eventually(t, func() bool {
			var nearHasIt, distantHasIt bool
			ofNear, nearHasIt = near.before(id)
			ofDistant, distantHasIt = distant.before(id)
			return nearHasIt && distantHasIt
		})
		return ofNear, ofDistant
	}
	nearBefore, distantBefore := flush("start")

	image := harness.Serve(t, harness.Image(iso.Image("GUEST-CONTENT live"))).URL + "/a.iso"
	boot := harness.Product(t).Start(t, []string{"KUBEVIRT_REDFISH_PASSWORD=password-A"},
		"boot", "-n", "fleet-1", "-l", "app=fleet", "--iso", image, "--accept-risk", "DataOverwritten",
		"--kubeconfig", c.kubeconfig, "--bmc-url", s.URL, "--insecure", "--username", "admin")
	require.Equal(t, 0, boot.ExitWithin(t, 5*harness.Timeout), boot.Text())
	harness.Eventually(t, func() bool { return near.poweredOn() == vms })

	ofNear, ofDistant := flush("end")
	require.Equal(t, vms, distant.poweredOn())
	// A VM's event is queued for one subscriber after the other, so the test event can come between the two.
	ofNear, ofDistant = ofNear[len(nearBefore):], ofDistant[len(distantBefore):]
	require.InDelta(t, len(ofNear), len(ofDistant), 1)
	common := min(len(ofNear), len(ofDistant))
	require.Equal(t, ofNear[:common], ofDistant[:common])
	t.Logf("%d events", common)
}
