package bmc

import "github.com/google/uuid"

// ServiceUUID returns the UUID of the service root in the cluster whose namespace kube-system has this UID. It is the
// same in all releases.
func ServiceUUID(cluster string) string {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("kubevirt-redfish/"+cluster)).String()
}
