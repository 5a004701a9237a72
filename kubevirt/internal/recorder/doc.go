// Package recorder creates Kubernetes Events on VMs in the background. Unlike client-go's recorders, it neither merges
// similar Events nor drops those after a burst, and it can be flushed. Of its siblings it imports only kubeapi and
// model.
package recorder
