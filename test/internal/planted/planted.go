// Package planted lists control planes, sound ones and ones with a planted fault, with what preflight must say of each
// and what must happen once it is applied. test/real runs them. test/controlplane plants the same faults in a running
// control plane, for which replace must give the same verdict.
//
// Every field of the spec that refers to something else needs a case, and this package's own test finds one that has none.
//
// Read first: [Case], [Cases].
package planted

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"

// Base is the control plane that a case changes. Its member starts, although it finds nothing to boot.
const Base = `
apiVersion: kubevirt-redfish.io/v1alpha1
kind: VirtualizedControlPlane
metadata: {name: cp}
spec:
  replicas: 1
  cpu: 1
  memory: 128Mi
  firmware: BIOS
  start: true
  rootDisk: {size: 1Gi}
  terminationGracePeriodSeconds: 1
  deletionPolicy: Delete
`

// Case is one control plane, in a namespace of its own. In its texts, IMAGES stands for the URL of a server with os.iso,
// SECURE for the same server with a self-signed certificate, and ELSEWHERE for another namespace, which has the PVC golden.
type Case struct {
	// Fields are the paths in the spec that the case is about.
	Fields []string
	// Spec is a merge patch for that of [Base].
	Spec string
	// Before are objects that exist beforehand, and With are objects in the control plane's file.
	Before, With []string
	// IsUnmanaged is true if the controller's namespaces lack this one.
	IsUnmanaged bool

	// Verdict matches a line of preflight's output. If it is empty, none of [CreationChecks] may report anything.
	Verdict string
	// Cause matches the output of status, which says why the members do not start. It is empty if they start.
	Cause string
	// Event matches one in the namespace. It is for a cause that status takes from the controller's own preflight.
	Event string

	// NotForReplace says why the fault cannot be planted in a control plane that runs in the ordinary lab. It is empty if it can.
	NotForReplace string
	// PeerStorage is what the disks of the members after the first take of the quota.
	PeerStorage string
}

// CreationChecks matches a result that says that a member cannot be created, or that this is unknown.
const CreationChecks = `(?m)^(Failed|Warning|NotChecked) +(controller|members|namespace|image|user-data|volumes|bmc-secret|quota|limit-range|storage|privileges):.*`

const (
	fromImage    = "rootDisk: {source: {http: {url: 'IMAGES/os.iso'}}}"
	userData     = "{apiVersion: v1, kind: Secret, metadata: {name: data}, stringData: {userdata: '#cloud-config'}}"
	noRoom       = "Failed +hosts: Only 0 of 1 members fit.*"
	noNode       = "no node is available"
	notFetched   = "NotChecked +image: The source of rootDisk was not checked"
	quotaRefusal = `"prime-\S+" is forbidden: exceeded quota: disks`
	lacksClaim   = "{spec: {domain: {devices: {disks: [{name: extra}]}}, volumes: [{name: extra, persistentVolumeClaim: {claimName: absent}}]}}"
	ownsName     = "the control plane has the object with that name"
	isImmutable  = "the field cannot be changed"
	adopted      = "template: {spec: {domain: {devices: {disks: [{name: os}]}}, volumes: [{name: os, dataVolume: {name: absent}}]}}"
)

func source(text string) string { return "rootDisk: {source: {" + text + "}}" }

func storageQuota(size string) []string {
	return []string{"{apiVersion: v1, kind: ResourceQuota, metadata: {name: disks}, spec: {hard: {requests.storage: " + size + "}}}"}
}

// lacking is a case whose source names a Secret or a ConfigMap that does not exist.
func lacking(field, kind, text string) Case {
	return Case{
		Fields: []string{"rootDisk.source." + field}, Spec: source(text),
		Verdict: "Failed +image: " + kind + ` \S+/absent does not exist`, Cause: "DataVolume cp-0-root",
	}
}

// Cases is by name.
var Cases = map[string]Case{
	"blank disk": {},
	"image, with its Secret in the file": {
		Spec: fromImage + ", userData: {secretNames: [data]}", With: []string{userData}, Before: storageQuota("3300Mi"),
	},
	"clone of a DataVolume in the file": {
		Spec: source("pvc: {name: golden}"),
		With: []string{"{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: golden}, " +
			"spec: {source: {http: {url: 'IMAGES/os.iso'}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 512Mi}}}}}"},
	},
	"what a member starts without": {
		Fields: []string{"health.target.secretName", "bmc.labels", "placement.topologyKey", "bmc.url"},
		Spec:   "health: {target: {secretName: absent}}, bmc: {labels: {chassis: absent}, url: 'IMAGES'}, placement: {topologyKey: absent}",
	},

	"unmanaged namespace": {IsUnmanaged: true, Verdict: "Failed +namespace: The controller is limited to other namespaces", Cause: "limited to other namespaces"},

	"VM with a member's name": {
		Before: []string{"{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: cp-0}, spec: {runStrategy: Halted, " +
			"template: {spec: {domain: {memory: {guest: 128Mi}, devices: {}}}}}}"},
		Verdict: "Failed +members: VirtualMachine cp-0 already exists", Cause: "VirtualMachine cp-0 already exists", NotForReplace: ownsName,
	},
	"claim with a disk's name": {
		Before: []string{"{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: cp-0-root}, " +
			"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"},
		Verdict: "Failed +members: PersistentVolumeClaim cp-0-root already exists", Cause: "PersistentVolumeClaim cp-0-root already exists", NotForReplace: ownsName,
	},
	"claim with a data disk's name": {
		Spec: "dataDisks: [{name: logs, size: 1Gi}]",
		Before: []string{"{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: cp-0-logs}, " +
			"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"},
		Verdict: "Failed +members: PersistentVolumeClaim cp-0-logs already exists", Cause: "PersistentVolumeClaim cp-0-logs already exists",
	},
	"disk of an earlier control plane": {
		Before: []string{"{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: cp-0-root, " +
			"labels: {" + markers.Cluster + ": cp, " + markers.ManagedBy + ": " + markers.Product + ", " + markers.Member + ": cp-0}}, " +
			"spec: {source: {blank: {}}, storage: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}"},
		Verdict: "Failed +members: .* no VM for cp-0 without a confirmation", Cause: "ConfirmationRequired", NotForReplace: ownsName,
	},
	"PodDisruptionBudget with the control plane's name": {
		Before:  []string{"{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: cp}, spec: {minAvailable: 1}}"},
		Verdict: "Failed +members: PodDisruptionBudget cp already exists", Cause: "PodDisruptionBudget cp already exists", NotForReplace: ownsName,
	},

	"quota without room for a second claim": {
		Spec: "replicas: 3, rootDisk: {size: 120Gi}", Before: storageQuota("400Gi"), PeerStorage: "254Gi",
		Verdict: "Failed +quota: ResourceQuota disks .* temporary claims", Cause: "ResourceQuota disks", Event: quotaRefusal,
	},
	"quota without room for an import": {
		Spec: "replicas: 3, rootDisk: {size: 40Gi, source: {http: {url: 'IMAGES/os.iso'}}}", Before: storageQuota("150Gi"), PeerStorage: "85Gi",
		Verdict: "Failed +quota: ResourceQuota disks .* temporary claims", Cause: "ResourceQuota disks", Event: quotaRefusal,
	},
	"quota in the file without room for scratch space": {
		Spec: fromImage, With: storageQuota("3200Mi"), Verdict: "Failed +quota: ResourceQuota disks .* temporary claims", Cause: "ResourceQuota disks", Event: quotaRefusal,
	},
	"quota for one disk at a time": {
		Spec: "dataDisks: [{name: a, size: 1Gi}, {name: b, size: 1Gi}]", Before: storageQuota("4400Mi"), Verdict: "Warning +quota: ResourceQuota disks is tight",
	},
	"disk above a LimitRange": {
		Fields: []string{"rootDisk.size", "dataDisks.size"}, Spec: "dataDisks: [{name: etcd, size: 9Gi}]",
		Before:  []string{"{apiVersion: v1, kind: LimitRange, metadata: {name: disks}, spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 2Gi}}]}}"},
		Verdict: "Failed +limit-range: LimitRange disks rejects the disk cp-0-etcd", Cause: "LimitRange disks rejects",
	},

	"image that answers 404": {
		Fields: []string{"rootDisk.source.http.url"}, Spec: source("http: {url: 'IMAGES/absent'}"), Verdict: "Failed +image: .*got 404", Cause: "got 404",
	},
	"image with an untrusted certificate": {
		Spec: source("http: {url: 'SECURE/os.iso'}"), Verdict: "Warning +image: .*unknown authority", Cause: "unknown authority",
	},
	"registry without docker://": {
		Fields: []string{"rootDisk.source.registry.url"}, Spec: source("registry: {url: registry.invalid/os}"),
		Verdict: "Failed +image: .*Illegal registry source URL scheme", Cause: "Illegal registry source URL scheme",
		NotForReplace: "the ordinary lab lacks CDI's webhook",
	},
	"image stream": {
		Fields: []string{"rootDisk.source.registry.imageStream"}, Spec: source("registry: {imageStream: absent, pullMethod: node}"),
		Verdict: notFetched, Cause: "DataVolume cp-0-root",
	},
	"object in S3": {
		Fields: []string{"rootDisk.source.s3.url"}, Spec: source("s3: {url: 'IMAGES/bucket/absent'}"), Verdict: notFetched, Cause: "DataVolume cp-0-root",
	},
	"object in GCS": {
		Fields: []string{"rootDisk.source.gcs.url"}, Spec: source("gcs: {url: 'IMAGES/bucket/absent'}"), Verdict: notFetched, Cause: "DataVolume cp-0-root",
	},
	"login for HTTP":       lacking("http.secretRef", "Secret", "http: {url: 'IMAGES/os.iso', secretRef: absent}"),
	"headers for HTTP":     lacking("http.secretExtraHeaders", "Secret", "http: {url: 'IMAGES/os.iso', secretExtraHeaders: [absent]}"),
	"CA for HTTP":          lacking("http.certConfigMap", "ConfigMap", "http: {url: 'IMAGES/os.iso', certConfigMap: absent}"),
	"login for a registry": lacking("registry.secretRef", "Secret", "registry: {url: 'docker://registry.invalid/os', secretRef: absent}"),
	"CA for a registry":    lacking("registry.certConfigMap", "ConfigMap", "registry: {url: 'docker://registry.invalid/os', certConfigMap: absent}"),
	"login for S3":         lacking("s3.secretRef", "Secret", "s3: {url: 'IMAGES/bucket/os', secretRef: absent}"),
	"CA for S3":            lacking("s3.certConfigMap", "ConfigMap", "s3: {url: 'IMAGES/bucket/os', certConfigMap: absent}"),
	"login for GCS":        lacking("gcs.secretRef", "Secret", "gcs: {url: 'IMAGES/bucket/os', secretRef: absent}"),
	"source PVC": {
		Fields: []string{"rootDisk.source.pvc.name"}, Spec: source("pvc: {name: absent}"),
		Verdict: `Failed +image: PersistentVolumeClaim \S+/absent does not exist`, Cause: "absent",
	},
	"permission to clone": {
		Fields: []string{"rootDisk.source.pvc.namespace"}, Spec: source("pvc: {name: golden, namespace: ELSEWHERE}"),
		Verdict: "Failed +image: .* may not create datavolumes/source in namespace ELSEWHERE", Cause: "insufficient permissions in clone source namespace ELSEWHERE",
	},
	"source snapshot": {
		Fields: []string{"rootDisk.source.snapshot.name", "rootDisk.source.snapshot.namespace"}, Spec: source("snapshot: {name: absent}"),
		Verdict: `Failed +image: VolumeSnapshot \S+/absent does not exist`, Cause: "DataVolume cp-0-root|VolumeSnapshot",
	},
	"DataSource": {
		Fields: []string{"rootDisk.sourceRef.name", "rootDisk.sourceRef.namespace"}, Spec: "rootDisk: {sourceRef: {name: absent, namespace: ELSEWHERE}}",
		Verdict: "Failed +image: DataSource ELSEWHERE/absent does not exist", Cause: "DataSource ELSEWHERE/absent",
	},

	"user data": {
		Fields: []string{"userData.secretNames"}, Spec: "userData: {secretNames: [absent]}",
		Verdict: "Failed +user-data: .*its user data Secret absent does not exist", Cause: "its user data Secret absent does not exist",
	},
	"BMC Secret": {
		Fields: []string{"bmc.secretNames"}, Spec: "bmc: {secretNames: [absent]}",
		Verdict: `Failed +bmc-secret: Secret \S+/absent does not exist`, Cause: "Secret absent not found",
	},
	"claim in the template": {
		Fields: []string{"template"}, Spec: "template: " + lacksClaim, Verdict: "Failed +volumes: The PersistentVolumeClaim absent", Cause: "absent",
	},
	"claim in a member's template": {
		Fields: []string{"members.template"}, Spec: "members: [{name: master, template: " + lacksClaim + "}]",
		Verdict: "Failed +volumes: The PersistentVolumeClaim absent", Cause: "absent",
	},
	"claim of an adopted member, which the controller creates": {
		Fields: []string{"members.volumes.claimName"}, Spec: "members: [{name: master, volumes: [{claimName: absent, size: 1Gi}], " + adopted + "}]",
		NotForReplace: isImmutable,
	},
	"privileged template": {
		Spec:    "template: {spec: {domain: {devices: {disks: [{name: token}]}}, volumes: [{name: token, serviceAccount: {serviceAccountName: default}}]}}",
		Verdict: "Failed +privileges: A member has a service account", Cause: "privileged-members=true",
	},
	"storage class": {
		Fields: []string{"rootDisk.storageClassName", "dataDisks.storageClassName", "members.volumes.storageClassName"},
		Spec:   "rootDisk: {storageClassName: absent}", Verdict: "Failed +storage: Disk root: storage class absent not found", Cause: "storage class absent not found",
	},
	"network": {
		Fields: []string{"networks.networkAttachmentDefinition"}, Spec: "networks: [{name: machines, networkAttachmentDefinition: absent}]",
		Verdict: "Failed +network: .* does not exist", Cause: "failed to configure vmi network", // the lab has no Multus to name it
	},
	"binding plugin": {
		Fields: []string{"networks.binding"}, Spec: "networks: [{name: pod, binding: absent}]",
		Verdict: "Failed +network: KubeVirt has no binding plugin absent", Cause: "absent",
	},
	"priority class": {
		Fields: []string{"priorityClassName"}, Spec: "priorityClassName: absent", Verdict: "Failed +priority-class: PriorityClass absent", Cause: "PriorityClass .*absent",
	},
	"node label": {Fields: []string{"placement.nodeSelector"}, Spec: "placement: {nodeSelector: {zone: absent}}", Verdict: noRoom + "is not selected", Cause: noNode},
	"spread over a label": {
		Fields:  []string{"placement.topologySpreadConstraints"},
		Spec:    "placement: {topologySpreadConstraints: [{topologyKey: absent, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}",
		Verdict: noRoom + "has no label absent", Cause: noNode,
	},
	"size of a member": {Fields: []string{"cpu", "memory"}, Spec: "memory: 2000Gi", Verdict: noRoom + "lacks memory", Cause: noNode},
	"huge pages":       {Fields: []string{"hugepages"}, Spec: "hugepages: 2Mi", Verdict: noRoom + "lacks hugepages-2Mi", Cause: noNode},
	"CPU manager":      {Fields: []string{"dedicatedCPUs"}, Spec: "dedicatedCPUs: true", Verdict: noRoom + "has no CPU manager", Cause: noNode},
	"architecture":     {Fields: []string{"architecture"}, Spec: "architecture: arm64, firmware: UEFI", Verdict: noRoom + "is not arm64", Cause: noNode, NotForReplace: isImmutable},
}
