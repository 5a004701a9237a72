package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
)

const guardName, webhookKind = "kubevirt-redfish-guard", "ValidatingWebhookConfiguration"

func (in *installation) checkGuard(ctx context.Context) report {
	if in.controller == nil {
		return nil
	}
	r := in.checkWebhook(ctx)
	if len(r.With(failed)) > 0 {
		return r
	}
	switch err := guard.Probe(ctx, in.client); {
	case errors.Is(err, guard.ErrUnreachable):
		return append(r, failed.Because("A dry-run eviction did not reach the guard, so only PodDisruptionBudgets protect control planes.").
			WithFix(fmt.Sprintf("make sure that the controller runs, and that NetworkPolicy %s/%s and any firewall let the API servers reach its port 9443; "+
				"with an overlay network, they may call from their nodes' pod-network addresses", in.namespace, controllerName)))
	case err != nil:
		return append(r, in.notChecked(err)...)
	}
	return orPassed(r, "A dry-run eviction reached the guard.")
}

func (in *installation) checkWebhook(ctx context.Context) report {
	var want, live admissionv1.ValidatingWebhookConfiguration
	file, err := in.manifests.decode(webhookKind, guardName, &want)
	if err == nil {
		err = in.client.Get(ctx, client.ObjectKey{Name: guardName}, &live)
	}
	restore := fmt.Sprintf("run helm upgrade, or apply %s with the namespace %s", file, in.namespace)
	switch {
	case isAbsent(err):
		return report{failed.Because("%s %s does not exist, so only PodDisruptionBudgets protect control planes.", webhookKind, guardName).WithFix(restore)}
	case err != nil:
		return in.notChecked(err)
	case len(live.Webhooks) != 1:
		return report{failed.Because("%s %s has %d webhooks instead of one.", webhookKind, guardName, len(live.Webhooks)).WithFix("delete it, then " + restore)}
	}
	guarded := resourcesOf(&live.Webhooks[0])
	unguarded := slices.DeleteFunc(resourcesOf(&want.Webhooks[0]), func(resource string) bool { return slices.Contains(guarded, resource) })
	switch target := live.Webhooks[0].ClientConfig; {
	case target.Service != nil && target.Service.Namespace != in.namespace:
		return report{failed.Because("The webhook calls a Service in namespace %s.", target.Service.Namespace).
			WithFix(patchCommand(strings.ToLower(webhookKind)+" "+guardName, addition("/webhooks/0/clientConfig/service/namespace", in.namespace)))}
	case len(target.CABundle) == 0:
		return report{failed.Because("The webhook has no caBundle, which a running controller writes within 20 s.").
			WithFix(fmt.Sprintf("stop other tools from resetting it, or correct the error in: kubectl logs deployment/%s -n %s", controllerName, in.namespace))}
	case len(unguarded) > 0:
		patch := []any{addition("/webhooks/0/rules", want.Webhooks[0].Rules), addition("/webhooks/0/matchConditions", want.Webhooks[0].MatchConditions)}
		return report{failed.Because("The webhook has no rule for %s.", strings.Join(unguarded, ", ")).
			WithFix(patchCommand(strings.ToLower(webhookKind)+" "+guardName, patch...))}
	}
	return nil
}

func resourcesOf(webhook *admissionv1.ValidatingWebhook) (resources []string) {
	for _, rule := range webhook.Rules {
		resources = append(resources, rule.Resources...)
	}
	return resources
}
