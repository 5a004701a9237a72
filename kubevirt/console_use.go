package kubevirt

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// maxConsoleUses is how many records are kept, and the size of a page of Events.
const maxConsoleUses = 500

// LogConsoleUse is RecordChange with a record for ConsoleUses.
func (s *system) LogConsoleUse(c redfish.ChangeRecord, use audit.ConsoleUse) {
	event := s.eventFor(c)
	event.Console = &use
	s.backend.recorder.Record(event)
}

// ConsoleUses returns the latest records that any replica has passed to LogConsoleUse, or none if the service may not
// list Events. They are needed too rarely to be worth a cache.
func (s *system) ConsoleUses(ctx context.Context) ([]audit.ConsoleUse, error) {
	var uses []audit.ConsoleUse
	options := metav1.ListOptions{FieldSelector: "involvedObject.uid=" + s.VM.UID, Limit: maxConsoleUses}
	for {
		page, err := s.backend.client.Kube.CoreV1().Events(s.Namespace).List(ctx, options)
		if kubeapi.IsRBACDenied(err) {
			return nil, nil
		}
		if err != nil {
			return nil, kubeapi.Unavailable("The service cannot tell whether the console is in use.", err)
		}
		for i := range page.Items {
			if use, ok := audit.ParseConsoleUse(page.Items[i].Annotations[audit.ConsoleAnnotation]); ok {
				uses = append(uses, use)
			}
		}
		uses = uses[max(len(uses)-maxConsoleUses, 0):] // the Events' names sort by time
		if page.Continue == "" {
			return uses, nil
		}
		options.Continue = page.Continue
	}
}
