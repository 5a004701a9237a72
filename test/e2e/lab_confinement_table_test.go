package e2e

import "strings"

// Objects of a tenant, and objects such as the server creates.
const (
	mediumName = "kubevirt-redfish-aaaaaaaaaaaaaaaaaaaaaaaa"
	claimSpec  = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"

	tenantVM     = "{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: node-0}}"
	largeVM      = "{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: large}}"
	tenantDisk   = "{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: node-0-root}}"
	tenantSecret = "{apiVersion: v1, kind: Secret, metadata: {name: database}, stringData: {password: secret}}"
	tenantClaim  = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: database}, spec: " + claimSpec + "}"
	tenantPod    = "{apiVersion: v1, kind: Pod, metadata: {name: database}, spec: {containers: [{name: c, image: lab.invalid/database}]}}"
	// fakeLauncher has the name of a launcher pod, but belongs to no VMI.
	fakeLauncher  = "{apiVersion: v1, kind: Pod, metadata: {name: virt-launcher-x}, spec: {containers: [{name: c, image: lab.invalid/x}]}}"
	tenantAccount = "{apiVersion: v1, kind: ServiceAccount, metadata: {name: operator}}"
	tenantObjects = tenantSecret + "\n---\n" + tenantClaim + "\n---\n" + tenantPod + "\n---\n" + fakeLauncher + "\n---\n" + tenantAccount

	mediumSecret = "{apiVersion: v1, kind: Secret, metadata: {name: " + mediumName + "}, type: Opaque}"
	mediumClaim  = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: " + mediumName + "}, spec: " + claimSpec + "}"
	mediumVolume = "{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: " + mediumName + "}, " +
		"spec: {source: {http: {url: 'http://127.0.0.1:1/a.iso', secretRef: " + mediumName + "}}, storage: " + claimSpec + "}}"
	eventsLease = "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: kubevirt-redfish-events}}"
)

// createRequest creates the object after replacing the first occurrence of each old text with the new one that follows it.
func createRequest(object string, oldNew ...string) apiRequest {
	for i := 0; i < len(oldNew); i += 2 {
		object = strings.Replace(object, oldNew[i], oldNew[i+1], 1)
	}
	return apiRequest{verb: "create", object: object}
}

func deleteRequest(object string) apiRequest { return apiRequest{verb: "delete", object: object} }

// addRequest adds each value at the path before it. In a path, ~/ stands for the template's spec.
func addRequest(object string, pathValue ...string) apiRequest {
	var operations []string
	for i := 0; i < len(pathValue); i += 2 {
		path := strings.Replace(pathValue[i], "~/", "/spec/template/spec/", 1)
		operations = append(operations, "{op: add, path: "+path+", value: "+pathValue[i+1]+"}")
	}
	return apiRequest{verb: "patch", object: object, patch: "[" + strings.Join(operations, ", ") + "]"}
}

// attachRequest adds a volume to the VM, and a CD-ROM drive for it.
func attachRequest(name, source string) apiRequest {
	return addRequest(tenantVM, "~/volumes/-", "{name: "+name+", "+source+"}", "~/domain/devices/disks/-", "{name: "+name+", cdrom: {bus: sata}}")
}

func (r apiRequest) on(subresource string) apiRequest {
	r.subresource = []string{subresource}
	return r
}

// allowedServerRequests show that a denial is due to the change that a row of deniedServerRequests makes. The server's real
// requests are in the other tests, which run under the same policies.
var allowedServerRequests = map[string]apiRequest{
	"a medium's Secret":     createRequest(mediumSecret),
	"a medium's PVC":        createRequest(mediumClaim),
	"a medium's DataVolume": createRequest(mediumVolume),
	"an importer pod":       createRequest(importerPod),
	"its sessions":          createRequest(mediumSecret, mediumName, "kubevirt-redfish-sessions").in(ownNamespace),
	"its Lease":             createRequest(eventsLease).in(ownNamespace),
	"attaching a medium":    attachRequest("kubevirt-redfish-cd", "dataVolume: {name: "+mediumName+"}"),
	"a boot order":          addRequest(tenantVM, "~/domain/devices/disks/1/bootOrder", "2", "~/domain/devices/interfaces/0/bootOrder", "3"),
	"the run strategy":      addRequest(tenantVM, "/spec/runStrategy", "Always"),
	"kubemacpool's changes": addRequest(tenantVM, "/metadata/annotations/kubemacpool.io~1transaction-timestamp", "now",
		"~/domain/devices/interfaces/0/macAddress", "'02:00:00:00:00:01'"),
	"Harvester's changes":              addRequest(tenantVM, "~/affinity", "{}", "~/domain/cpu", "{cores: 1, sockets: 1, threads: 1}"),
	"Harvester's changes beside a GPU": addRequest(largeVM, "~/domain/memory/guest", "128Mi", "~/domain/resources/requests", "{memory: 128Mi}"),
	"Harvester's saved run strategy":   addRequest(tenantVM, "/metadata/annotations/harvesterhci.io~1vmRunStrategy", "Always"),
	"a webhook's listed fields":        addRequest(tenantVM, "/metadata/labels", "{example.com/team: a}", "~/schedulerName", "batch"),
	"a boot order among many disks":    addRequest(largeVM, "~/domain/devices/disks/200/bootOrder", "2"),
	"a resize policy by default":       createRequest(importerPod, "args:", "resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]\n      args:"),

	"an importer for a Block volume": createRequest(importerPod, "volumeMounts", "volumeDevices", "mountPath: /disk", "devicePath: /dev/import"),
	"a quota's gate and a deadline":  importerWithSpec("schedulingGates: [{name: quota}]", "activeDeadlineSeconds: 3600"),
	"a webhook that hardens pods": importerWith(inContainerContext,
		"privileged: false, procMount: Default, seccompProfile: {type: RuntimeDefault}, appArmorProfile: {type: RuntimeDefault}"),
	"OpenShift's changes": importerWith(
		inLabels, "multiarch.openshift.io/scheduling-gate: gated",
		inAnnotations, "openshift.io/scc: restricted-v2, security.openshift.io/validated-scc-subject-type: user",
		inAnnotations, "seccomp.security.alpha.kubernetes.io/pod: runtime/default",
		inPodContext, "seLinuxOptions: {level: 's0:c26,c5'}, supplementalGroups: [1000660000]",
		inPodContext, "fsGroupChangePolicy: OnRootMismatch, seLinuxChangePolicy: Recursive",
		inContainerContext, "runAsUser: 1000660000, runAsNonRoot: true, seLinuxOptions: {level: 's0:c26,c5'}"),
}

const byRBAC = `is forbidden: User "`

// deniedServerRequests has, for each request, a part of the message that denies it.
var deniedServerRequests = map[string]struct {
	apiRequest
	denial string
}{
	"a VM elsewhere":            {addRequest(tenantVM, "/spec/runStrategy", "Always").in(otherNamespace), byRBAC},
	"a Secret elsewhere":        {createRequest(mediumSecret).in(otherNamespace), byRBAC},
	"a PVC elsewhere":           {deleteRequest(tenantClaim).in(otherNamespace), byRBAC},
	"a pod elsewhere":           {deleteRequest(tenantPod).in(otherNamespace), byRBAC},
	"an importer elsewhere":     {createRequest(importerPod).in(otherNamespace), byRBAC},
	"reading a foreign Secret":  {apiRequest{verb: "get", object: tenantSecret}, byRBAC},
	"deleting a foreign Secret": {deleteRequest(tenantSecret), byRBAC},
	"deleting a VM":             {deleteRequest(tenantVM), byRBAC},

	"a token Secret": {createRequest(mediumSecret, "}, type: Opaque",
		", annotations: {kubernetes.io/service-account.name: operator}}, type: kubernetes.io/service-account-token"), "only Secrets of the types"},
	"a token Secret at home": {createRequest(mediumSecret, mediumName+"}, type: Opaque", "kubevirt-redfish-accounts, "+
		"annotations: {kubernetes.io/service-account.name: kubevirt-redfish-controller}}, type: kubernetes.io/service-account-token").in(ownNamespace),
		"only Secrets of the types"},
	"a Secret of any name":   {createRequest(mediumSecret, mediumName, "node-0-bmc"), "only the Secrets of its media"},
	"its sessions elsewhere": {createRequest(mediumSecret, mediumName, "kubevirt-redfish-sessions"), "only the Secrets of its media"},
	"the guard's key pair":   {createRequest(mediumSecret, mediumName, guardName).in(ownNamespace), "only the Secrets of its media"},
	"the controller's Lease": {createRequest(eventsLease, "events", "evictions").in(ownNamespace), "only the Lease"},

	"deleting a foreign PVC":       {deleteRequest(tenantClaim), "only the volumes of its media"},
	"deleting a VM's DataVolume":   {deleteRequest(tenantDisk), "only the volumes of its media"},
	"orphaning a VM's DataVolume":  {addRequest(tenantDisk, "/metadata/ownerReferences", "[]"), "only the volumes of its media"},
	"orphaning a foreign PVC":      {addRequest(tenantClaim, "/metadata/ownerReferences", "[]"), "only the volumes of its media"},
	"a PVC of any name":            {createRequest(mediumClaim, mediumName, "x"), "only the volumes of its media"},
	"a PVC that is a clone":        {createRequest(mediumClaim, "spec: {", "spec: {dataSource: {kind: PersistentVolumeClaim, name: database}, "), "no data source"},
	"a PVC of an existing volume":  {createRequest(mediumClaim, "spec: {", "spec: {volumeName: released, "), "no data source"},
	"a PVC that CDI imports":       {createRequest(mediumClaim, "{name:", "{annotations: {cdi.kubevirt.io/storage.import.secretName: database}, name:"), "only its own annotations"},
	"a DataVolume that is a clone": {createRequest(mediumVolume, "source: {", "source: {pvc: {name: database, namespace: default}, "), "imported over HTTP"},
	"a DataVolume with a source":   {createRequest(mediumVolume, "storage: {", "storage: {volumeName: released, "), "no data source"},
	"a foreign Secret as a login":  {createRequest(mediumVolume, "secretRef: "+mediumName, "secretRef: database"), "no Secret but their own"},
	"a foreign Secret as a header": {createRequest(mediumVolume, "http: {", "http: {secretExtraHeaders: [database], "), "no Secret but their own"},

	"deleting a foreign pod":      {deleteRequest(tenantPod), "deletes only importer pods"},
	"deleting a false launcher":   {deleteRequest(fakeLauncher), "deletes only importer pods"},
	"another image":               {createRequest(importerPod, imageRepository, "lab.invalid/shell"), "only an image of " + imageRepository},
	"an image with our prefix":    {createRequest(importerPod, ":older", ":5000/shell"), "only an image of " + imageRepository},
	"another image, unlabelled":   {createRequest(importerPod, imageRepository, "lab.invalid/shell", "io/claim", "io/other"), "the importer's label"},
	"another command":             {createRequest(importerPod, "args:", "command: [/disk/disk.img]\n      args:"), "only the import command"},
	"another subcommand":          {createRequest(importerPod, "[import]", "[serve]"), "only the import command"},
	"a mount over the program":    {createRequest(importerPod, "mountPath: /disk", "mountPath: /app"), "only its own PVC"},
	"mounting a foreign PVC":      {createRequest(importerPod, "{name: image, mountPath", "{name: near, mountPath"), "only its own PVC"},
	"importing to a foreign PVC":  {createRequest(importerPod, "claimName: "+mediumName, "claimName: database"), "only its own PVC"},
	"a pod with a token":          {createRequest(importerPod, "Token: false", "Token: true"), "only its own PVC"},
	"a pod with a foreign Secret": {createRequest(importerPod, "key: a, name: "+mediumName, "key: a, name: database"), "only its own Secret"},
	"a pod of another account":    {importerWithSpec("serviceAccountName: operator"), "the default service account"},
	"a pod that preempts":         {importerWithSpec("priorityClassName: system-node-critical"), "no priority class"},
	"a pod on the host network":   {importerWithSpec("hostNetwork: true"), "field hostNetwork"},
	"a pod that can escalate":     {createRequest(importerPod, "Escalation: false", "Escalation: true"), "no privileges"},
	"an init container":           {importerWithSpec("initContainers: [{name: x, image: x}]"), "field initContainers"},
	"a pod that names its node":   {importerWithSpec("nodeName: node-1"), "field nodeName"},
	"a pod with host aliases":     {importerWithSpec("hostAliases: [{ip: 127.0.0.1, hostnames: [a]}]"), "field hostAliases"},
	"a pod with a device claim":   {importerWithSpec("resourceClaims: [{name: a, resourceClaimName: a}]"), "field resourceClaims"},
	"a pod with a device":         {importerWith(inLimits, "devices.kubevirt.io/kvm: 1"), "only CPU, memory"},
	"a pod with huge pages":       {importerWith(inLimits, "hugepages-2Mi: 2Mi"), "only CPU, memory"},
	"a pod with a foreign label":  {importerWith(inLabels, "app: database"), "label app"},
	"a pod of another component":  {createRequest(importerPod, "component: importer", "component: server"), "label app.kubernetes.io/component"},
	"a device by annotation":      {importerWith(inAnnotations, "io.kubernetes.cri-o.Devices: /dev/fuse"), "annotation io.kubernetes"},
	"a pod that picks its SCC":    {importerWith(inAnnotations, "openshift.io/required-scc: privileged"), "annotation openshift.io/"},
	"a pod's SELinux type":        {importerWith(inPodContext, "seLinuxOptions: {type: spc_t}"), "no privileges"},
	"a container's SELinux type":  {importerWith(inContainerContext, "seLinuxOptions: {type: spc_t}"), "no privileges"},
	"a pod without seccomp":       {createRequest(importerPod, ", seccompProfile: {type: RuntimeDefault}", ""), "no privileges"},
	"a pod that is unconfined":    {createRequest(importerPod, "RuntimeDefault", "Unconfined"), "no privileges"},
	"an unconfined container":     {importerWith(inContainerContext, "seccompProfile: {type: Unconfined}"), "no privileges"},
	"a pod without AppArmor":      {importerWith(inPodContext, "appArmorProfile: {type: Unconfined}"), "an importer pod"}, // the rule depends on the version
	"a pod with sysctls":          {importerWith(inPodContext, "sysctls: [{name: net.ipv4.ip_forward, value: '1'}]"), "no privileges"},
	"a container as root":         {importerWith(inContainerContext, "runAsNonRoot: false"), "no privileges"},
	"default capabilities":        {createRequest(importerPod, "[ALL]", "[KILL]"), "no privileges"},
	"an added capability":         {createRequest(importerPod, "[ALL]", "[ALL], add: [NET_RAW]"), "no privileges"},

	"a token for the guest":      {attachRequest("token", "serviceAccount: {serviceAccountName: operator}"), "attaches only"},
	"a Secret as a medium":       {attachRequest("kubevirt-redfish-cd", "secret: {secretName: database}"), "attaches only"},
	"a foreign PVC as a medium":  {attachRequest("kubevirt-redfish-cd", "persistentVolumeClaim: {claimName: database}"), "attaches only"},
	"a foreign disk as a medium": {attachRequest("kubevirt-redfish-cd", "dataVolume: {name: database}"), "attaches only"},
	"replacing a VM's volume":    {addRequest(tenantVM, "~/volumes/1/containerDisk/image", "lab.invalid/other"), "attaches only"},
	"detaching a VM's volume": {apiRequest{verb: "patch", object: tenantVM,
		patch: "[{op: remove, path: /spec/template/spec/volumes/1}, {op: remove, path: /spec/template/spec/domain/devices/disks/1}]"}, "detaches only"},
	"sharing a disk":                       {addRequest(tenantVM, "~/domain/devices/disks/0/shareable", "true"), "boot order of a VM's disks"},
	"an interface's ports":                 {addRequest(tenantVM, "~/domain/devices/interfaces/0/ports", "[{port: 22}]"), "boot order of a VM's interfaces"},
	"a template's source":                  {addRequest(tenantVM, "/spec/dataVolumeTemplates/0/spec/source", "{http: {url: 'http://127.0.0.1:1/', secretRef: database}}"), "dataVolumeTemplates"},
	"a sidecar":                            {addRequest(tenantVM, "/spec/template/metadata/annotations/istio.io~1rev", "x"), "not template.annotations.istio.io/rev"},
	"a Service's label":                    {addRequest(tenantVM, "/spec/template/metadata/labels", "{app: database}"), "not template.labels.app"},
	"another serial number":                {addRequest(tenantVM, "~/domain/firmware/serial", "other"), "not firmware.serial"},
	"another UUID":                         {addRequest(tenantVM, "~/domain/firmware/uuid", "5d307ca9-b3ef-428c-8861-06e72d69f223"), "not firmware.uuid"},
	"a webhook's field that is not listed": {addRequest(tenantVM, "/metadata/labels", "{other: x}"), "rbac.vmWebhookFields"},
	"a toleration":                         {addRequest(tenantVM, "~/tolerations", "[{operator: Exists}]"), "not template.spec.tolerations"},
	"a GPU":                                {addRequest(tenantVM, "~/domain/devices/gpus", "[{name: a, deviceName: example.com/gpu}]"), "not devices.gpus"},
	"more memory":                          {addRequest(tenantVM, "~/domain/memory/guest", "128Mi"), "not domain.memory"},
	"a kernel":                             {addRequest(tenantVM, "~/domain/firmware/kernelBoot", "{container: {image: x, kernelPath: /k}}"), "not firmware.kernelBoot"},
	"an SSH key's Secret":                  {addRequest(tenantVM, "~/accessCredentials", "[{sshPublicKey: {source: {secret: {secretName: database}}, propagationMethod: {qemuGuestAgent: {users: [a]}}}}]"), "not template.spec.accessCredentials"},
	"joining a control plane":              {addRequest(tenantVM, "/metadata/labels", "{vcp-cluster: prod}"), "not labels.vcp-cluster"},
	"the controller's annotation":          {addRequest(tenantVM, "/metadata/annotations/kubevirt-redfish.io~1left-etcd", "'true'"), "not annotations.kubevirt-redfish.io/left-etcd"},
	"a finalizer":                          {addRequest(tenantVM, "/metadata/finalizers", "[example.com/hold]"), "not metadata.finalizers"},
	"a hotplug request": {addRequest(tenantVM, "/status/volumeRequests", "[{addVolumeOptions: {name: x, disk: {name: x, disk: {bus: scsi}}, "+
		"volumeSource: {persistentVolumeClaim: {claimName: database}}}}]").on("status"), "not status.volumeRequests"},
}
