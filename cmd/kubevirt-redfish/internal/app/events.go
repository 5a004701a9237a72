package app

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"

	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/notify"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// events is how subscribers get events.
type events struct {
	sender        *notify.Sender
	subscriptions redfish.SubscriptionStore                          // nil for in memory
	lead          func(ctx context.Context, tell func(leading bool)) // nil without other replicas
	policy        func(*config.Config) imagesource.Policy            // where events may be sent to
	run           []func(context.Context)                            // in the background
}

// newEvents keeps subscriptions in our namespace of the cluster, where one replica delivers for all. Outside of a cluster
// they are those of this process.
func (s *serving) newEvents(t *target) (*events, error) {
	e := &events{policy: func(c *config.Config) imagesource.Policy {
		policy := c.Events.Destinations.Policy()
		policy.Loopback = t.simulated
		return policy
	}}
	e.sender = notify.New(e.policy(s.config), http.ProxyFromEnvironment)
	if t.namespace == "" {
		return e, nil
	}
	client, err := kubernetes.NewForConfig(ofAccess(t.config))
	if err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}
	kept := kubevirt.NewSubscriptions(client, t.namespace, s.logger)
	e.subscriptions, e.run = kept, append(e.run, kept.Run)
	e.lead = kubevirt.NewLeader(client, t.namespace, hostName(t)+"_"+rand.Text(), s.logger).Lead
	return e, nil
}
