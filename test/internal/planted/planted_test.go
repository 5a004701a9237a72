package planted

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// selfContained are the fields whose values name nothing that a member needs from the hosting cluster.
var selfContained = strings.Fields(`
	replicas firmware start paused allowDowntime acceptedRules deletionPolicy deletionProtection terminationGracePeriodSeconds
	members.name members.volumes.size members.volumes.accessMode members.volumes.volumeMode
	rootDisk.accessMode rootDisk.volumeMode rootDisk.sourceRef.kind
	rootDisk.source.http.extraHeaders rootDisk.source.http.checksum rootDisk.source.http.insecureSkipVerify
	rootDisk.source.registry.pullMethod rootDisk.source.registry.platform
	dataDisks.name dataDisks.accessMode dataDisks.volumeMode userData.dataSource networks.name networks.macAddresses
	placement.tolerations placement.antiAffinity
	readiness.disabled readiness.exec readiness.initialDelaySeconds readiness.periodSeconds readiness.timeoutSeconds
	readiness.failureThreshold readiness.successThreshold
	health.stabilization health.startTimeout health.installTimeout health.restartAfter health.target.interval bmc.resetProtection`)

// withoutEffect are the parts of the spec that do not reach a member: the CRD rejects those sources, and cluster
// describes the target cluster.
var withoutEffect = []string{"dataDisks.source", "dataDisks.sourceRef", "members.volumes.source", "members.volumes.sourceRef", "cluster"}

func TestEveryFieldThatRefersToSomethingElseHasACase(t *testing.T) {
	known := slices.Concat(selfContained, withoutEffect)
	for _, c := range Cases {
		known = append(known, c.Fields...)
	}
	fields := fieldsOf(reflect.TypeFor[v1alpha1.VirtualizedControlPlaneSpec](), "", known)
	require.ElementsMatch(t, known, fields, "plant a fault in Cases for each new field, or add it to selfContained")
}

// fieldsOf returns the JSON paths in a type. It does not look inside those in whole.
func fieldsOf(typ reflect.Type, path string, whole []string) (paths []string) {
	for typ.Kind() == reflect.Pointer || typ.Kind() == reflect.Slice {
		typ = typ.Elem()
	}
	if typ.Kind() != reflect.Struct || slices.Contains(whole, path) {
		return []string{path}
	}
	for field := range typ.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		paths = append(paths, fieldsOf(field.Type, strings.Trim(path+"."+name, "."), whole)...)
	}
	return paths
}
