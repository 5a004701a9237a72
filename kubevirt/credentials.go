package kubevirt

import (
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/secretstore"
)

// Credentials tracks per-VM BMC credentials: the hashes that the controller stores in a Secret in the service's
// namespace, and the Secrets that VM annotations refer to. It implements [auth.MachineStore] for a [Backend].
type Credentials struct {
	client           kubernetes.Interface
	controllerSecret *secretstore.Secret // nil outside a cluster
	logger           *slog.Logger
	now              func() time.Time
	// lookup returns the cached machine, or nil. Do not call it under trackMu.
	lookup       func(model.Key) *model.Machine
	recordDenied func(kubeapi.Permission, string)
	recordEvent  func(apply.Event)
	// declare exposes the VMs for which the controller stores credentials.
	declare func(map[auth.MachineRef]bool)
	wake    chan struct{}
	reads   singleflight.Group

	// trackMu guards generated and tracked. It is taken under the store's lock, so take no other lock under it.
	trackMu   sync.Mutex
	generated map[model.Key]map[string]auth.MachineCredential // from controllerSecret, by VM and UID
	tracked   map[model.Key]credentialRef                     // VMs that are in generated or refer to a Secret

	mu      sync.Mutex // guards the fields below, and is held during notify
	secrets map[model.Key]*credentialSecret
	notify  func([]auth.MachineCredential)
	// copies are the VMs whose refused login has been reported.
	copies map[model.Key]credentialRef
	// dirty is true if a Secret has changed since the last notify.
	dirty bool
	// vmsSynced is true once secrets covers all VMs, and synced once they have all been read and published.
	vmsSynced, synced bool
}

var _ auth.MachineStore = (*Credentials)(nil)

// credentialRef is a VM's reference to a Secret.
type credentialRef struct {
	// uid is empty if the VM does not exist.
	uid string
	// secret is empty if the VM names none, or has only copied the name from another VM.
	secret string
	// refusal explains the latter, if the VM is exposed.
	refusal string
}

func (r credentialRef) namesSecret() bool { return r.secret != "" || r.refusal != "" }

// NewCredentials uses the controller's Secret in the namespace, unless that is empty. It makes no requests before Run.
// A nil clock means time.Now.
func NewCredentials(client kubernetes.Interface, namespace string, logger *slog.Logger, now func() time.Time) *Credentials {
	if now == nil {
		now = time.Now
	}
	c := &Credentials{
		client: client, logger: logger, now: now, lookup: func(model.Key) *model.Machine { return nil },
		recordDenied: func(kubeapi.Permission, string) {}, recordEvent: func(apply.Event) {}, wake: make(chan struct{}, 1),
		generated: map[model.Key]map[string]auth.MachineCredential{}, tracked: map[model.Key]credentialRef{},
		secrets: map[model.Key]*credentialSecret{}, notify: func([]auth.MachineCredential) {}, declare: func(map[auth.MachineRef]bool) {},
	}
	if namespace != "" {
		c.controllerSecret = secretstore.NewSecret(client, namespace, markers.CredentialsSecret, logger)
		c.controllerSecret.OnChange(c.setGenerated)
	}
	return c
}

func (c *Credentials) attach(b *Backend) {
	c.lookup, c.recordDenied, c.declare = b.store.Get, b.permissions.RecordDenied, b.declare
	c.recordEvent = b.recorder.Record
	if c.controllerSecret != nil {
		b.informer.MarkIncomplete()
		c.controllerSecret.OnSynced = b.informer.MarkComplete
	}
	previous := b.store.OnChange
	b.store.OnChange = func(k model.Key, m *model.Machine) {
		previous(k, m)
		c.onMachineChange(k, m)
	}
}

// OnChange implements [auth.MachineStore].
func (c *Credentials) OnChange(notify func([]auth.MachineCredential)) {
	c.mu.Lock()
	c.notify = notify
	c.mu.Unlock()
	c.publish()
}

// publishInterval batches updates. Publishing 5,000 credentials takes tens of milliseconds, and changes come in bursts.
const publishInterval = 250 * time.Millisecond

// Run keeps the credentials up to date until ctx ends.
func (c *Credentials) Run(ctx context.Context) {
	var wg sync.WaitGroup
	defer wg.Wait()
	if c.controllerSecret != nil {
		wg.Go(func() { c.controllerSecret.Run(ctx) })
	}
	tick, pause := time.NewTicker(pollTick), time.NewTimer(0)
	defer tick.Stop()
	defer pause.Stop()
	var wake <-chan struct{} // nil during the pause
	for {
		select {
		case <-ctx.Done():
			return
		case <-pause.C:
			wake = c.wake
			continue
		case <-wake:
			c.publish()
			pause.Reset(publishInterval)
			wake = nil
		case <-tick.C:
		}
		c.pollSecrets(ctx)
	}
}

func (c *Credentials) wakeUp() {
	select {
	case c.wake <- struct{}{}:
	default: // a signal is already pending
	}
}

// setGenerated decodes the controller's Secret.
func (c *Credentials) setGenerated(data map[string][]byte) {
	generated, declared := map[model.Key]map[string]auth.MachineCredential{}, map[auth.MachineRef]bool{}
	for uid, value := range data {
		var r markers.BMCCredentials
		if json.Unmarshal(value, &r) != nil || r.Version != markers.CredentialsVersion || !auth.ValidName(r.Username) {
			continue
		}
		password, err := auth.HashedPassword(r.Hash)
		if err != nil || validation.IsDNS1123Label(r.Namespace) != nil { // it becomes part of request paths
			continue
		}
		k := model.Key{Namespace: r.Namespace, Name: r.Name}
		if generated[k] == nil {
			generated[k] = map[string]auth.MachineCredential{}
		}
		generated[k][uid] = auth.MachineCredential{
			Machine: auth.MachineRef{Namespace: r.Namespace, Name: r.Name, UID: uid}, User: auth.UserName(r.Username),
			Password: password.WithGeneratedDigest(r.SHA256),
		}
		declared[generated[k][uid].Machine] = true
	}
	c.declare(declared)
	c.trackMu.Lock()
	c.generated = generated
	c.trackMu.Unlock()
	c.wakeUp()
}

// onMachineChange runs under the store's lock.
func (c *Credentials) onMachineChange(k model.Key, m *model.Machine) {
	current := credentialRefOf(m)
	c.trackMu.Lock()
	defer c.trackMu.Unlock()
	old, known := c.tracked[k]
	isRelevant := current.namesSecret() || c.generated[k] != nil
	if current == old && known || !isRelevant && !known {
		return
	}
	if isRelevant {
		c.tracked[k] = current
	} else {
		delete(c.tracked, k)
	}
	c.wakeUp()
}

func credentialRefOf(m *model.Machine) credentialRef {
	if !m.HasVM() {
		return credentialRef{}
	}
	ref, login := credentialRef{uid: m.VM.UID}, m.Login()
	if err := login.Check(); err == nil {
		ref.secret = login.Secret
	} else if len(m.Chassis) > 0 {
		ref.refusal = err.Error()
	}
	return ref
}

// snapshot returns the tracked VMs and the generated credentials.
func (c *Credentials) snapshot() (map[model.Key]credentialRef, map[model.Key]map[string]auth.MachineCredential) {
	c.trackMu.Lock()
	generated := c.generated
	var unknown []model.Key
	for k := range generated {
		if _, known := c.tracked[k]; !known {
			unknown = append(unknown, k)
		}
	}
	c.trackMu.Unlock()
	found := make([]credentialRef, len(unknown))
	for i, k := range unknown {
		found[i] = credentialRefOf(c.lookup(k))
	}
	c.trackMu.Lock()
	defer c.trackMu.Unlock()
	for i, k := range unknown {
		if _, seen := c.tracked[k]; !seen { // a concurrent update is newer
			c.tracked[k] = found[i]
		}
	}
	return maps.Clone(c.tracked), generated
}

// publish passes the credentials of all existing VMs to notify.
func (c *Credentials) publish() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.publishLocked()
}

// onVMsSynced publishes at once, since requests are about to arrive.
func (c *Credentials) onVMsSynced() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.publishLocked()
	c.vmsSynced = true
}

// HasSynced reports whether the VMs have synced and each of their Secrets has been tried once. It then stays true.
func (c *Credentials) HasSynced() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.synced && c.vmsSynced && !c.dirty {
		c.synced = !slices.ContainsFunc(slices.Collect(maps.Values(c.secrets)), func(s *credentialSecret) bool { return s.readAt.Load() == 0 })
	}
	return c.synced
}

// flush publishes if any Secret has changed.
func (c *Credentials) flush() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.dirty {
		c.publishLocked()
	}
}

func (c *Credentials) publishLocked() {
	c.dirty = false
	tracked, generated := c.snapshot()
	c.syncSecrets(tracked)
	c.reportCopies(tracked)
	var all []auth.MachineCredential
	for k, m := range tracked {
		if m.uid == "" {
			continue
		}
		if credential, ok := generated[k][m.uid]; ok {
			all = append(all, credential)
		}
		if s := c.secrets[k.Sibling(m.secret)]; s != nil && s.login != (login{}) {
			all = append(all, auth.MachineCredential{
				Machine: auth.MachineRef{Namespace: k.Namespace, Name: k.Name, UID: m.uid}, User: s.login.user, Password: s.login.password, Fresh: s,
			})
		}
	}
	c.notify(all)
}

// reportCopies says once for each copy why it has no login, because its clients see only that they are refused.
func (c *Credentials) reportCopies(tracked map[model.Key]credentialRef) {
	copies := map[model.Key]credentialRef{}
	for k, ref := range tracked {
		if ref.refusal == "" {
			continue
		}
		copies[k] = ref
		if c.copies[k] == ref {
			continue
		}
		c.logger.Warn("a copied VM does not accept its original's login", "namespace", k.Namespace, "system", k.EnhancedID(), "reason", ref.refusal)
		c.recordEvent(apply.Event{
			Namespace: k.Namespace, Name: k.Name, UID: ref.uid, At: c.now(), Reason: "RedfishLoginCopied", Message: ref.refusal, IsWarning: true,
		})
	}
	c.copies = copies
}

// syncSecrets tracks exactly the Secrets that VMs refer to.
func (c *Credentials) syncSecrets(tracked map[model.Key]credentialRef) {
	referenced := make(map[model.Key]bool, len(tracked))
	for k, m := range tracked {
		if m.uid == "" || m.secret == "" {
			continue
		}
		secretKey := k.Sibling(m.secret)
		referenced[secretKey] = true
		if c.secrets[secretKey] == nil {
			c.secrets[secretKey] = &credentialSecret{Key: secretKey, owner: c}
		}
	}
	maps.DeleteFunc(c.secrets, func(secretKey model.Key, _ *credentialSecret) bool { return !referenced[secretKey] })
}

// Suspect implements [auth.MachineStore].
func (c *Credentials) Suspect(machine string) {
	c.trackMu.Lock()
	var referenced []model.Key
	for k, m := range c.tracked {
		if m.secret != "" && (k.Name == machine || k.EnhancedID() == machine) {
			referenced = append(referenced, k.Sibling(m.secret))
		}
	}
	c.trackMu.Unlock()
	c.markSuspected(referenced)
}
