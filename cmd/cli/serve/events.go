package serve

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"

	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/notify"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// events holds the components that deliver Redfish events.
type events struct {
	sender        *notify.Sender
	subscriptions redfish.SubscriptionStore                              // nil means in memory
	lead          func(ctx context.Context, onChange func(leading bool)) // nil without other replicas
	policy        func(*config.Config) imagesource.Policy                // allowed destinations
	runners       []func(context.Context)
	synced        []func() bool
}

// newEvents stores subscriptions in the server's namespace and elects one replica to deliver events. Without a
// namespace, they stay in memory.
func (s *server) newEvents(h *hostingCluster) (*events, error) {
	e := &events{policy: func(c *config.Config) imagesource.Policy {
		policy := c.EventPolicy()
		policy.Loopback = h.simulated()
		return policy
	}}
	e.sender = notify.New(e.policy(s.config), http.ProxyFromEnvironment)
	if h.namespace == "" {
		return e, nil
	}
	client, err := kubernetes.NewForConfig(withAuthRateLimit(h.config))
	if err != nil {
		return nil, fmt.Errorf("failed to create API client: %w", err)
	}
	store := kubevirt.NewSubscriptions(client, h.namespace, s.logger)
	e.subscriptions, e.runners = store, append(e.runners, store.Run)
	e.synced = append(e.synced, store.HasSynced)
	e.lead = kubevirt.NewLeader(client, h.namespace, hostName(h)+"_"+rand.Text(), s.logger).Lead
	return e, nil
}
