package secretstore

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestSubscriptionsRoundTrip(t *testing.T) {
	subscriptions := map[redfish.SubscriptionID]redfish.Subscription{
		"a": {
			ID: "a", User: "admin", Destination: "https://events.example.test/", Context: "c", Headers: map[string]string{"Authorization": "Bearer x"}, Verify: true,
			Retry: redfish.RetryForever, Filter: redfish.EventFilter{
				Types: []redfish.EventType{"Alert"}, Origins: []string{"/redfish/v1/Systems/a"}, Subordinates: true,
			},
			Created: time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC),
		},
		"b": {ID: "b", User: "other", Destination: "http://events.example.test/", Retry: redfish.RetryBackoff},
	}
	data := map[string][]byte{"newer": []byte(`{"v":2}`), "foreign": []byte("?")}
	require.NoError(t, encodeSubscriptions(data, subscriptions))
	require.Len(t, data, 4)
	require.Equal(t, subscriptions, decodeSubscriptions(data), "unknown entries are kept but not returned")
	delete(subscriptions, "a")
	require.NoError(t, encodeSubscriptions(data, subscriptions))
	require.Equal(t, subscriptions, decodeSubscriptions(data))
	require.Len(t, data, 3)
}

func FuzzSubscriptionEntry(f *testing.F) {
	f.Add([]byte(`{"v":1,"user":"a","destination":"https://a.example.test/","filter":{"types":["Alert"]}}`))
	f.Add([]byte(`{"v":1,"headers":{"A":null},"created":"x"}`))
	f.Add([]byte(`{"v":1,"created":"2026-01-01T00:00:00+24:00"}`))
	f.Fuzz(func(t *testing.T, value []byte) {
		subscriptions := decodeSubscriptions(map[string][]byte{"id": value})
		if len(subscriptions) == 0 {
			return
		}
		data := map[string][]byte{}
		require.NoError(t, encodeSubscriptions(data, subscriptions))
		require.Len(t, decodeSubscriptions(data), 1)
	})
}
