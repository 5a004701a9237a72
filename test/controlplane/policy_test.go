package controlplane

import (
	"fmt"
	"maps"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

const controllerUser = "system:serviceaccount:kubevirt-redfish:kubevirt-redfish-controller"

// write sends one request.
type write func(client.Client) error

// denial is a write with what must deny it: byRBAC, or the last word of a policy's name and a part of its message.
type denial struct {
	write write
	by    string
}

const byRBAC = "RBAC"

// rbacDenial matches the authorizer's denial, and that of a binding that would escalate privileges.
var rbacDenial = regexp.MustCompile(`User "system:serviceaccount:|is attempting to grant RBAC permissions`)

func (d denial) matches(err error) bool {
	if d.by == byRBAC {
		return apierrors.IsForbidden(err) && rbacDenial.MatchString(err.Error())
	}
	policy, message, _ := strings.Cut(d.by, ": ")
	pattern := "ValidatingAdmissionPolicy 'kubevirt-redfish-controller-" + policy + "' .* denied request: .*" + regexp.QuoteMeta(message)
	return err != nil && regexp.MustCompile(pattern).MatchString(err.Error())
}

// dryRunAs returns a client whose writes are server-side dry runs. An empty user is the administrator.
func (e *env) dryRunAs(user string, groups ...string) client.Client {
	e.Helper()
	config := rest.CopyConfig(e.lab.Config)
	config.Impersonate = rest.ImpersonationConfig{UserName: user, Groups: groups}
	c, err := client.New(config, client.Options{Scheme: hosting.Scheme(), Mapper: e.client.RESTMapper()})
	require.NoError(e, err)
	return client.NewDryRunClient(c)
}

// parse reads an object from YAML. The namespace defaults to the test's.
func (e *env) parse(text string) *unstructured.Unstructured {
	e.Helper()
	var o unstructured.Unstructured
	require.NoError(e, o.UnmarshalJSON(e.json(text)))
	if o.GetNamespace() == "" {
		o.SetNamespace(e.namespace)
	}
	return &o
}

func (e *env) creation(format string, args ...any) write {
	return func(c client.Client) error {
		return client.IgnoreAlreadyExists(c.Create(e.ctx(), e.parse(fmt.Sprintf(format, args...)))) // admission comes first
	}
}

// change sends a merge patch, or a JSON patch if it is a list.
func (e *env) change(o client.Object, patch string) write {
	kind := types.MergePatchType
	if strings.HasPrefix(patch, "[") {
		kind = types.JSONPatchType
	}
	return func(c client.Client) error {
		return c.Patch(e.ctx(), o.DeepCopyObject().(client.Object), client.RawPatch(kind, e.json(patch)))
	}
}

func (e *env) deletion(o client.Object) write {
	return func(c client.Client) error { return c.Delete(e.ctx(), o) }
}

// requireDenied waits, because a new admission policy takes a moment to apply. It also sends each write as the
// administrator, which shows that the write is valid and that the policies spare other users.
func (e *env) requireDenied(as client.Client, denials map[string]denial) {
	e.Helper()
	admin := e.dryRunAs("")
	for name, d := range denials {
		// KubeVirt's own webhook runs after the policies, and the lab does not enable its privileged features.
		if err := d.write(admin); err != nil {
			require.Regexp(e, `admission webhook .*(?i:feature gate)`, err.Error(), name)
		}
	}
	denials = maps.Clone(denials)
	results := map[string]error{}
	defer func() {
		for name, d := range denials {
			e.Errorf("%s: expected a denial by %s, got: %v", name, d.by, results[name])
		}
	}()
	e.eventually("every write is denied", func() bool {
		maps.DeleteFunc(denials, func(name string, d denial) bool {
			results[name] = d.write(as)
			return d.matches(results[name])
		})
		return len(denials) == 0
	})
}

const (
	ourLabels    = "labels: {vcp-cluster: cp, app.kubernetes.io/managed-by: kubevirt-redfish}"
	missingOwner = "metadata: {ownerReferences: [{apiVersion: v1, kind: Namespace, name: absent, uid: absent}]}"
)

func TestControllerWritesOnlyItsOwnObjects(t *testing.T) {
	e := newEnv(t)
	e.controller.Kill() // it would react to the objects below
	controller := e.dryRunAs(controllerUser)
	denials := map[string]denial{}
	for _, part := range []map[string]denial{e.secretDenials(), e.vmDenials(), e.diskDenials(), e.podDenials(), e.clusterDenials()} {
		maps.Copy(denials, part)
	}
	e.requireDenied(controller, denials)

	// RBAC denies this where the API server runs OwnerReferencesPermissionEnforcement, as the lab does.
	t.Log("without the help of RBAC")
	e.requireDenied(e.dryRunAs(controllerUser, "system:masters"), map[string]denial{
		"have a node collected":          {e.change(e.node(spare), missingOwner), "owners: the owners"},
		"have a claim collected":         {e.change(e.claim("data"), missingOwner), "owners: the owners"},
		"have a control plane collected": {e.change(plane{e, "idle"}.object(), missingOwner), "owners: the owners"},
	})

	t.Log("in another namespace, as after kustomize has moved the installation")
	moved := e.dryRunAs("system:serviceaccount:"+e.namespace+":kubevirt-redfish-controller", "system:masters")
	const guardSecret = "{apiVersion: v1, kind: Secret, metadata: {name: kubevirt-redfish-guard, namespace: %s}}"
	require.NoError(t, e.creation(guardSecret, e.namespace)(moved))
	e.requireDenied(moved, map[string]denial{"the default namespace": {e.creation(guardSecret, "kubevirt-redfish"), "secrets: only its own two"}})

	t.Log("what a VM already has stays allowed")
	privileged := vmManifest("name: privileged, "+ourLabels, accountVolume)
	require.NoError(t, e.change(e.create("%s", privileged), "spec: {template: {spec: {hostname: a}}}")(controller))

	t.Log("the administrator allows privileged members in the namespace")
	e.kubectl("label", "namespace", e.namespace, "kubevirt-redfish.io/privileged-members=true").succeeds()
	e.eventually("the VM is admitted", func() bool { return e.creation("%s", privileged)(controller) == nil })
}

func (e *env) secretDenials() map[string]denial {
	const (
		secret = "{apiVersion: v1, kind: Secret, metadata: {%s}, type: %s, stringData: {username: a}}"
		token  = "kubernetes.io/service-account-token"
		of     = ", annotations: {kubernetes.io/service-account.name: default}"
		login  = "kubernetes.io/basic-auth"
	)
	foreign := e.create(secret, "name: database", "Opaque")
	return map[string]denial{
		"create a token Secret":               {e.creation(secret, "name: token, namespace: kube-system"+of, token), "secrets: only its own two"},
		"create a token Secret for a member":  {e.creation(secret, "name: cp-0-bmc, "+ourLabels+of, token), "secrets: the type"},
		"create its own Secret as a token":    {e.creation(secret, "name: kubevirt-redfish-guard, namespace: kubevirt-redfish"+of, token), "secrets: the type"},
		"create a Secret of another name":     {e.creation(secret, "name: pull-secret, "+ourLabels, login), "secrets: only its own two"},
		"create a Secret without labels":      {e.creation(secret, "name: cp-0-bmc", login), "secrets: only its own two"},
		"create its own Secret elsewhere":     {e.creation(secret, "name: kubevirt-redfish-guard", "Opaque"), "secrets: only its own two"},
		"create the server's accounts Secret": {e.creation(secret, "name: kubevirt-redfish-accounts, namespace: kubevirt-redfish", "Opaque"), "secrets: only its own two"},
		"label a foreign Secret":              {e.change(foreign, "metadata: {"+ourLabels+"}"), "secrets: that it generated"},
		"delete a foreign Secret":             {e.deletion(foreign), "secrets: that it generated"},
	}
}

const accountVolume = "volumes: [{name: token, serviceAccount: {serviceAccountName: default}}]"

func vmManifest(metadata, templateSpec string) string {
	return fmt.Sprintf(`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {%s},
  spec: {runStrategy: Halted, template: {spec: {domain: {memory: {guest: 1Gi}, devices: {}}, %s}}}}`, metadata, templateSpec)
}

func (e *env) vmDenials() map[string]denial {
	foreign := e.create("%s", vmManifest("name: foreign", ""))
	unmanaged := e.create("%s", vmManifest("name: unmanaged, labels: {vcp-cluster: hand}", ""))
	member := e.create("%s", vmManifest("name: cp-0, "+ourLabels, ""))
	template := func(spec string) string { return "spec: {template: {spec: {" + spec + "}}}" }
	const (
		hostDisk = "volumes: [{name: host, hostDisk: {path: /var/disk.img, type: Disk}}]"
		sidecar  = `spec: {template: {metadata: {annotations: {hooks.kubevirt.io/hookSidecars: '[{"image": "a"}]'}}}}`
		owner    = "metadata: {ownerReferences: [{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, name: cp, uid: a}]}"
		disk     = `spec: {template: {spec: {volumes: [{name: a, dataVolume: {name: a}}]}},
  dataVolumeTemplates: [{metadata: {name: a}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}]}`
	)
	return map[string]denial{
		"create a VM that is no member":     {e.creation("%s", vmManifest("name: a", "")), "vms: only the members"},
		"create a member with a token":      {e.creation("%s", vmManifest("name: cp-1, "+ourLabels, accountVolume)), "vms: adds a serviceAccount"},
		"add a token to a member":           {e.change(member, template(accountVolume)), "vms: adds a serviceAccount"},
		"add a hostDisk to a member":        {e.change(member, template(hostDisk)), "vms: hostDisk"},
		"run a member as an account":        {e.change(member, template("serviceAccountName: default")), "vms: sets serviceAccountName"},
		"add a sidecar to a member":         {e.change(member, sidecar), "vms: hook sidecars"},
		"add a disk template to a member":   {e.change(member, disk), "vms: dataVolumeTemplates"},
		"label a foreign VM":                {e.change(foreign, "metadata: {"+ourLabels+"}"), "vms: changes only members"},
		"delete a foreign VM":               {e.deletion(foreign), "vms: only the members"},
		"delete an unmanaged member":        {e.deletion(unmanaged), "vms: only the members"},
		"label an unmanaged member":         {e.change(unmanaged, "metadata: {"+ourLabels+"}"), "vms: does not consent"},
		"own an unmanaged member":           {e.change(unmanaged, owner), "vms: does not consent"},
		"consent for an unmanaged member":   {e.change(unmanaged, "metadata: {annotations: {kubevirt-redfish.io/adopt: a}}"), "vms: does not consent"},
		"add a disk to an unmanaged member": {e.change(unmanaged, template("volumes: [{name: a, emptyDisk: {capacity: 1Gi}}]")), "vms: does not consent"},
	}
}

func (e *env) diskDenials() map[string]denial {
	const (
		volume = "{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {%s}, spec: {source: %s, storage: {resources: {requests: {storage: 1Gi}}, %s}}}"
		blank  = "{blank: {}}"
		clone  = "{pvc: {namespace: default, name: data}}"
		ours   = "name: cp-0-root, " + ourLabels
		claim  = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s}, spec: {storageClassName: absent, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
	)
	const requested = ours + ", annotations: {kubevirt-redfish.io/disk-request: a.b}"
	data, disk := e.create(claim, "data"), e.create(volume, "name: disk, "+ourLabels, blank, "")
	return map[string]denial{
		"create a foreign DataVolume": {e.creation(volume, "name: a", blank, ""), "datavolumes: the labels"},
		"clone a claim":               {e.creation(volume, ours, clone, ""), "datavolumes: source is blank"},
		"import an image":             {e.creation(volume, ours, "{http: {url: 'http://127.0.0.1:1/a.iso'}}", ""), "datavolumes: source is blank"},
		"ask for an upload":           {e.creation(volume, requested, "{upload: {}}", ""), "datavolumes: a source that rootDisk can have"},
		"change a DataVolume":         {e.change(disk, "metadata: {annotations: {cdi.kubevirt.io/allowClaimAdoption: 'true'}}"), "datavolumes: only to mark it"},
		"bind an existing volume":     {e.creation(volume, ours, blank, "volumeName: a"), "datavolumes: an existing volume"},
		"adopt a claim":               {e.creation(volume, ours+", annotations: {cdi.kubevirt.io/allowClaimAdoption: 'true'}", blank, ""), "datavolumes: an annotation"},
		"delete a foreign DataVolume": {e.deletion(e.create(volume, "name: foreign", blank, "")), "datavolumes: the labels"},
		"delete a member's clone":     {e.deletion(e.create(volume, "name: clone, "+ourLabels, clone, "")), "datavolumes: source is blank"},
		"create a claim":              {e.creation(claim, "a"), byRBAC},
		"delete a claim":              {e.deletion(data), "claims: assigned to a member"},
		"change a claim's spec":       {e.change(data, "spec: {volumeName: other}"), "claims: only the metadata"},
		"have CDI overwrite a claim":  {e.change(data, "metadata: {annotations: {cdi.kubevirt.io/storage.import.source: none}}"), "claims: no annotation"},
		"change a claim's finalizers": {e.change(data, "metadata: {finalizers: [example.com/a]}"), "owners: its own finalizer"},
	}
}

func (e *env) podDenials() map[string]denial {
	const (
		pod    = "{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeSelector: {absent: label}, containers: [{name: a, image: a}]}}"
		budget = "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {%s}, spec: {minAvailable: 1, selector: {matchLabels: {%s}}}}"
	)
	e.eventually("pods can be created", func() bool { return e.creation(pod, "a")(e.dryRunAs("")) == nil })
	foreign, foreignBudget := e.create(pod, "foreign"), e.create(budget, "name: foreign", "app: a")
	launcher := e.create(pod, "virt-launcher-a")
	ourBudget := e.create(budget, "name: cp, "+ourLabels, "vcp-cluster: cp")
	return map[string]denial{
		"create a pod":                    {e.creation(pod, "a"), byRBAC},
		"delete a foreign pod":            {e.deletion(foreign), "pods: only launcher pods"},
		"label a pod as a launcher":       {e.change(foreign, "metadata: {labels: {kubevirt.io: virt-launcher}}"), "pods: only the tolerations"},
		"label a foreign pod as a member": {e.change(foreign, "metadata: {labels: {vcp-cluster: cp}}"), "pods: only the tolerations"},
		"give a launcher another label":   {e.change(launcher, "metadata: {labels: {vcp-cluster: cp, app: a}}"), "pods: only the tolerations"},
		"create a foreign PDB":            {e.creation(budget, "name: a", "vcp-cluster: a"), "budgets: of control planes"},
		"create a PDB for all pods":       {e.creation(budget, "name: a, "+ourLabels, ""), "budgets: select only the members"},
		"point its PDB at other pods":     {e.change(ourBudget, "spec: {selector: {matchLabels: null}}"), "budgets: select only the members"},
		"change a foreign PDB":            {e.change(foreignBudget, "spec: {minAvailable: 0}"), "budgets: of control planes"},
		"delete a foreign PDB":            {e.deletion(foreignBudget), "budgets: of control planes"},
	}
}

func (e *env) clusterDenials() map[string]denial {
	const (
		class   = "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: %s}, value: 1, preemptionPolicy: %s, globalDefault: %t}"
		members = "kubevirt-redfish-control-plane"
		lease   = "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: %s, namespace: %s}}"
		binding = "{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: a}, roleRef: {kind: ClusterRole, name: view}}"
	)
	node := e.node(spare)
	webhook := e.parse("{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: kubevirt-redfish-guard}}")
	plane := e.create("%s", e.manifest("idle", "paused: true"))
	maintenance := e.create("{apiVersion: kubevirt-redfish.io/v1alpha1, kind: HostMaintenance, metadata: {name: idle}, spec: {hosts: [%s]}}", spare)
	replace := func(path, value string) string { return "[{op: add, path: " + path + ", value: " + value + "}]" }
	return map[string]denial{
		"taint a node":                 {e.change(node, "spec: {taints: [{key: a, effect: NoExecute}]}"), "nodes: only cordons"},
		"label a node":                 {e.change(node, "metadata: {labels: {a: b}}"), "nodes: only the label"},
		"remove a node's label":        {e.change(node, "metadata: {labels: {kubernetes.io/hostname: null}}"), "nodes: only the label"},
		"annotate a node":              {e.change(node, "metadata: {annotations: {a: b}}"), "nodes: its own annotations"},
		"delete a node":                {e.deletion(node), byRBAC},
		"send Secrets to the webhook":  {e.change(webhook, replace("/webhooks/0/rules/2/resources/-", "secrets")), "webhook: only the caBundle"},
		"redirect the webhook":         {e.change(webhook, replace("/webhooks/0/clientConfig/url", "'https://127.0.0.1:1'")), "webhook: only the caBundle"},
		"remove the webhook":           {e.change(webhook, "webhooks: []"), "webhook: only the caBundle"},
		"change a control plane":       {e.change(plane, "spec: {deletionPolicy: Delete}"), "specs: the spec"},
		"change a maintenance":         {e.change(maintenance, "spec: {abort: true}"), "specs: the spec"},
		"delete a control plane":       {e.deletion(plane), byRBAC},
		"create another class":         {e.creation(class, "a", "Never", false), "priority: only the PriorityClass"},
		"create a class that preempts": {e.creation(class, members, "PreemptLowerPriority", false), "priority: only the PriorityClass"},
		"create the default class":     {e.creation(class, members, "Never", true), "priority: only the PriorityClass"},
		"create the server's Lease":    {e.creation(lease, "kubevirt-redfish", "kubevirt-redfish"), "leases: its own Leases"},
		"create a Lease elsewhere":     {e.creation(lease, "kubevirt-redfish-controller", "kube-system"), byRBAC},
		"create a RoleBinding":         {e.creation(binding), byRBAC},
		"label a namespace":            {e.change(e.parse("{apiVersion: v1, kind: Namespace, metadata: {name: default}}"), "metadata: {labels: {a: b}}"), byRBAC},
	}
}
