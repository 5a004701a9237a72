package kubevirt

import (
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Credentials are those of single machines: hashes that a controller keeps in a Secret of our namespace, and Secrets
// that users name on their machines. It implements [auth.MachineStore] for the machines of a [Backend].
type Credentials struct {
	client kubernetes.Interface
	kept   *ownSecret // nil outside of a cluster
	logger *slog.Logger
	now    func() time.Time
	// look is the present machine; nil when there is none. It is called without a lock.
	look func(key) *machine
	// lacks notes a right that is missing in a namespace.
	lacks func(right, string)
	// declare is told of the machines that the controller keeps credentials for.
	declare func(map[auth.MachineRef]bool)
	wake    chan struct{}
	reads   singleflight.Group

	// watching guards what notices of machines change. They come under the store's lock: nothing else is taken under it.
	watching sync.Mutex
	own      map[key]map[string]auth.MachineCredential // of our Secret, by machine and UID
	tracked  map[key]credentialed                      // machines that are in own, or name a Secret

	mu      sync.Mutex // guards what follows; reports come under it
	secrets map[key]*credentialSecret
	report  func([]auth.MachineCredential)
	// unsaid means that Secrets have changed since the last report.
	unsaid bool
}

var _ auth.MachineStore = (*Credentials)(nil)

// credentialed is a machine as far as its credentials are concerned. The UID is empty when there is no VM.
type credentialed struct{ uid, secret string }

// NewCredentials reads the Secret of the controller in the namespace; none when that is empty. Nothing is read before
// Run. The clock is time.Now for nil.
func NewCredentials(client kubernetes.Interface, namespace string, logger *slog.Logger, now func() time.Time) *Credentials {
	if now == nil {
		now = time.Now
	}
	c := &Credentials{
		client: client, logger: logger, now: now, look: func(key) *machine { return nil }, lacks: func(right, string) {}, wake: make(chan struct{}, 1),
		own: map[key]map[string]auth.MachineCredential{}, tracked: map[key]credentialed{},
		secrets: map[key]*credentialSecret{}, report: func([]auth.MachineCredential) {}, declare: func(map[auth.MachineRef]bool) {},
	}
	if namespace != "" {
		c.kept = newOwnSecret(client, namespace, markers.CredentialsSecret, logger)
		c.kept.onChange(c.takeOwn)
	}
	return c
}

// follow makes the credentials those of the machines of a backend.
func (c *Credentials) follow(b *Backend) {
	c.look, c.lacks, c.declare = b.store.get, b.rights.lacks, b.declare
	if c.kept != nil {
		b.cache.partial, c.kept.answered = true, b.cache.complete
	}
	others := b.store.changed
	b.store.changed = func(k key, m *machine) {
		others(k, m)
		c.noticed(k, m)
	}
}

// OnChange is part of [auth.MachineStore].
func (c *Credentials) OnChange(report func([]auth.MachineCredential)) {
	c.mu.Lock()
	c.report = report
	c.mu.Unlock()
	c.publish()
}

// reportPause is left between two reports: one of 5,000 credentials takes tens of milliseconds, and while they are made
// change follows change.
const reportPause = 250 * time.Millisecond

// Run keeps the credentials up to date until ctx ends.
func (c *Credentials) Run(ctx context.Context) {
	var working sync.WaitGroup
	defer working.Wait()
	if c.kept != nil {
		working.Go(func() { c.kept.run(ctx) })
	}
	tick, pause := time.NewTicker(readTick), time.NewTimer(0)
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
			pause.Reset(reportPause)
			wake = nil
		case <-tick.C:
		}
		c.readDue(ctx)
	}
}

func (c *Credentials) wakeUp() {
	select {
	case c.wake <- struct{}{}:
	default: // it will see this one too
	}
}

// takeOwn takes over what the controller keeps.
func (c *Credentials) takeOwn(data map[string][]byte) {
	own, declared := map[key]map[string]auth.MachineCredential{}, map[auth.MachineRef]bool{}
	for uid, value := range data {
		var r markers.BMCCredentials
		if json.Unmarshal(value, &r) != nil || r.Version != markers.CredentialsVersion || !auth.ValidName(r.Username) {
			continue
		}
		password, err := auth.HashedPassword(r.Hash)
		if err != nil || validation.IsDNS1123Label(r.Namespace) != nil { // it becomes part of the paths of watches
			continue
		}
		k := key{r.Namespace, r.Name}
		if own[k] == nil {
			own[k] = map[string]auth.MachineCredential{}
		}
		own[k][uid] = auth.MachineCredential{Machine: auth.MachineRef{Namespace: r.Namespace, Name: r.Name, UID: uid}, User: auth.UserName(r.Username), Password: password}
		declared[own[k][uid].Machine] = true
	}
	c.declare(declared)
	c.watching.Lock()
	c.own = own
	c.watching.Unlock()
	c.wakeUp()
}

// noticed takes over that a machine has changed. The store holds its lock.
func (c *Credentials) noticed(k key, m *machine) {
	now := credentialedOf(m)
	c.watching.Lock()
	defer c.watching.Unlock()
	was, known := c.tracked[k]
	if now == was && known || now.secret == "" && !known && c.own[k] == nil {
		return
	}
	if now.secret == "" && c.own[k] == nil {
		delete(c.tracked, k)
	} else {
		c.tracked[k] = now
	}
	c.wakeUp()
}

func credentialedOf(m *machine) credentialed {
	if m == nil || m.vm == nil {
		return credentialed{}
	}
	return credentialed{m.vm.uid, m.vm.annotations.Credentials}
}

// machines are the machines that have credentials, with those that the controller keeps.
func (c *Credentials) machines() (map[key]credentialed, map[key]map[string]auth.MachineCredential) {
	c.watching.Lock()
	own := c.own
	var unknown []key
	for k := range own {
		if _, known := c.tracked[k]; !known {
			unknown = append(unknown, k)
		}
	}
	c.watching.Unlock()
	found := make([]credentialed, len(unknown))
	for i, k := range unknown {
		found[i] = credentialedOf(c.look(k))
	}
	c.watching.Lock()
	defer c.watching.Unlock()
	for i, k := range unknown {
		if _, noticed := c.tracked[k]; !noticed { // meanwhile, and so it is newer
			c.tracked[k] = found[i]
		}
	}
	return maps.Clone(c.tracked), own
}

// publish reports the credentials of all machines that are there.
func (c *Credentials) publish() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.say()
}

// flush reports what has changed in Secrets, many changes at once.
func (c *Credentials) flush() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.unsaid {
		c.say()
	}
}

// say is under the lock.
func (c *Credentials) say() {
	c.unsaid = false
	tracked, own := c.machines()
	c.keepSecrets(tracked)
	var all []auth.MachineCredential
	for k, m := range tracked {
		if m.uid == "" {
			continue
		}
		if credential, ok := own[k][m.uid]; ok {
			all = append(all, credential)
		}
		if s := c.secrets[key{k.namespace, m.secret}]; s != nil && s.found != (loginPair{}) {
			all = append(all, auth.MachineCredential{
				Machine: auth.MachineRef{Namespace: k.namespace, Name: k.name, UID: m.uid}, User: s.found.user, Password: s.found.password, Fresh: s,
			})
		}
	}
	c.report(all)
}

// keepSecrets knows the Secrets that machines name, and no others.
func (c *Credentials) keepSecrets(tracked map[key]credentialed) {
	named := make(map[key]bool, len(tracked))
	for k, m := range tracked {
		if m.uid == "" || m.secret == "" {
			continue
		}
		at := key{k.namespace, m.secret}
		named[at] = true
		if c.secrets[at] == nil {
			c.secrets[at] = &credentialSecret{key: at, of: c}
		}
	}
	maps.DeleteFunc(c.secrets, func(at key, _ *credentialSecret) bool { return !named[at] })
}

// Suspect is part of [auth.MachineStore].
func (c *Credentials) Suspect(machine string) {
	c.watching.Lock()
	var named []key
	for k, m := range c.tracked {
		if m.secret != "" && (k.name == machine || k.enhanced() == machine) {
			named = append(named, key{k.namespace, m.secret})
		}
	}
	c.watching.Unlock()
	c.suspect(named)
}
