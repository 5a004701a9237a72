package redfish_test

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
)

const (
	queueLength = 4096
	poweredOn   = "ResourceEvent.1.4.ResourcePoweredOn"
	poweredOff  = "ResourceEvent.1.4.ResourcePoweredOff"
	lossNotice  = "Base.1.22.EventBufferExceeded"
)

// slowSender is a receiver that accepts a delivery after a delay, unless the attempt times out first.
type slowSender struct {
	redfish.Sender
	mu     sync.Mutex
	delay  time.Duration
	bodies [][]byte
}

func (r *slowSender) setDelay(delay time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.delay = delay
}

func (r *slowSender) Send(ctx context.Context, d redfish.Delivery) error {
	r.mu.Lock()
	delay := r.delay
	r.mu.Unlock()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(delay):
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.bodies = append(r.bodies, d.Body)
	return nil
}

// messageIDs waits until the deliveries have ended, and returns what has arrived.
func (r *slowSender) messageIDs(t *testing.T) (ids []string) {
	t.Helper()
	time.Sleep(time.Minute)
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, body := range r.bodies {
		var event struct {
			Events []struct{ MessageID, MemberID string }
		}
		require.NoError(t, json.Unmarshal(body, &event))
		for i, record := range event.Events {
			require.Equal(t, strconv.Itoa(i), record.MemberID)
			ids = append(ids, record.MessageID)
		}
	}
	return ids
}

// newSlowEnv must run in a synctest bubble.
func newSlowEnv(t *testing.T, delay time.Duration, change ...func(*redfish.Options)) (*pushEnv, *slowSender) {
	t.Helper()
	receiver := &slowSender{delay: delay}
	return newPushEnv(t, append(change, func(o *redfish.Options) {
		receiver.Sender = o.Sender
		o.Sender, o.Now = receiver, time.Now
	})...), receiver
}

func (s *streamEnv) emitPower(count int, state redfish.PowerState) {
	for range count {
		s.backend.emit("cp1.node-0", redfish.VMEvent{Power: state})
	}
}

func TestDistantReceiverGetsEveryEventInBoundedPosts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, receiver := newSlowEnv(t, 50*time.Millisecond)
		s.subscribe(t, "")
		var want []string
		for range 20 { // 1,000 events a second, and more than the queue holds
			s.emitPower(499, redfish.PowerOn)
			s.emitPower(1, redfish.PowerOff)
			want = append(append(want, slices.Repeat([]string{poweredOn}, 499)...), poweredOff)
			time.Sleep(500 * time.Millisecond)
		}
		got := receiver.messageIDs(t)
		require.Equal(t, len(want), len(got)) //nolint:testifylint // Len would print them all
		require.Equal(t, want, got)
		for _, body := range receiver.bodies {
			require.Less(t, len(body), 65<<10)
		}
	})
}

func TestHangingReceiverLearnsThatItHasMissedEvents(t *testing.T) {
	schemas := conformance.FromEnv(t)
	for name, filter := range map[string]string{"no filter": "", "a filter": `,"MessageIds":["ResourcePoweredOn","ResourcePoweredOff"]`} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, receiver := newSlowEnv(t, time.Hour)
				s.subscribe(t, filter)
				s.emitPower(10, redfish.PowerOn)
				time.Sleep(time.Minute)
				s.emitPower(queueLength, redfish.PowerOff)
				time.Sleep(time.Minute) // attempts with the notice fail too
				receiver.setDelay(0)
				got := receiver.messageIDs(t)
				require.Equal(t, lossNotice, got[0])
				require.Equal(t, slices.Repeat([]string{poweredOff}, queueLength), got[1:])
				require.NoError(t, schemas.Event(receiver.bodies[0]))
			})
		})
	}
}

func TestEventThatLeavesTheQueueDuringItsDeliveryIsNoLoss(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, receiver := newSlowEnv(t, time.Second)
		s.subscribe(t, "")
		s.emitPower(1, redfish.PowerOn)
		synctest.Wait()
		s.emitPower(queueLength, redfish.PowerOff)
		got := receiver.messageIDs(t)
		require.Equal(t, poweredOn, got[0])
		require.Equal(t, slices.Repeat([]string{poweredOff}, queueLength), got[1:])
	})
}

func TestChangedSubscriptionKeepsItsWaitingEvents(t *testing.T) {
	for name, delay := range map[string]time.Duration{"the delivery succeeds": time.Second, "the delivery fails": time.Hour} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, receiver := newSlowEnv(t, delay)
				uri := s.subscribe(t, "")
				s.emitPower(1, redfish.PowerOn)
				synctest.Wait()
				s.emitPower(1, redfish.PowerOff)
				require.Equal(t, http.StatusOK, serve(s, request(http.MethodPatch, uri, "admin", `{"Context":"other"}`)).Code)
				receiver.setDelay(0)
				require.Equal(t, []string{poweredOn, poweredOff}, receiver.messageIDs(t))
			})
		})
	}
}

func TestReplicaThatTakesOverReportsTheGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, receiver := newSlowEnv(t, 0, func(o *redfish.Options) {
			o.Lead = func(ctx context.Context, notify func(bool)) {
				time.Sleep(15 * time.Second)
				notify(true)
				<-ctx.Done()
			}
		})
		require.Equal(t, http.StatusCreated, serve(s, post("admin", subscriptions, subscriptionBody(""))).Code)
		require.Equal(t, []string{lossNotice}, receiver.messageIDs(t))
	})
}

func TestOwnerWhoRegainsTheRoleLearnsOfTheGap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, receiver := newSlowEnv(t, 0)
		s.subscribe(t, "")
		for _, role := range []auth.Role{auth.Operator, auth.Administrator} {
			admin := auth.Account{Name: "admin", Password: passwordHash(), Role: role, Grants: auth.NewGrants(auth.AllChassis)}
			require.NoError(t, s.opts.Accounts.Configure([]auth.Account{admin}))
			s.emitPower(1, redfish.PowerOn)
			synctest.Wait()
		}
		require.Equal(t, []string{lossNotice, poweredOn}, receiver.messageIDs(t))
	})
}

func TestLargeTestEventGoesAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, receiver := newSlowEnv(t, time.Second)
		s.subscribe(t, "")
		for range 3 {
			body := `{"MessageId":"A.1.0.B","Message":"` + strings.Repeat("<", 20<<10) + `"}` // JSON escapes each with six bytes
			require.Equal(t, http.StatusNoContent, serve(s, post("admin", "/redfish/v1/EventService/Actions/EventService.SubmitTestEvent", body)).Code)
		}
		require.Len(t, receiver.messageIDs(t), 3)
		require.Len(t, receiver.bodies, 3)
	})
}
