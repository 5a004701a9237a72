package kubevirt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// knownAbilities remembers what KubeVirt can do. Its version does not say it, feature gates and their defaults
// do: a dry run tells, at the first need and then when the answer has become old.
type knownAbilities struct {
	mu    sync.Mutex
	are   abilities
	until time.Time // zero while nothing is known
	// failed is why nothing could be found out at that time.
	failed   error
	failedAt time.Time
	// worse is told when KubeVirt can no longer do what it could: what templates have of that must go.
	worse func()
}

const (
	// abilitiesLife is how long a finding holds, so that a gate that is opened is seen.
	abilitiesLife = 10 * time.Minute
	// abilitiesRetry is how long a finding goes on to hold that could not be made anew.
	abilitiesRetry = 30 * time.Second
	// probeTimeout bounds the dry runs.
	probeTimeout = 5 * time.Second
)

// abilities are what KubeVirt can do, tried out on the machine unless they are known: three dry runs. A machine that
// says nothing about them, as it is invalid by itself, leaves it to others; when none says anything, what was known
// holds on.
func (b *Backend) abilities(ctx context.Context, m *machine) (abilities, error) {
	k, began := &b.known, b.Now()
	k.mu.Lock()
	defer k.mu.Unlock()
	now := b.Now()
	switch {
	case now.Before(k.until):
		return k.are, nil
	case k.failed != nil && began.Before(k.failedAt): // it was tried while this call waited
		return abilities{}, k.failed
	}
	found, err := b.tryAbilities(ctx, m)
	switch {
	case err != nil && !k.until.IsZero():
		k.until = now.Add(abilitiesRetry)
		return k.are, nil
	case err != nil:
		err = fmt.Errorf("finding out what KubeVirt can do: %w", err)
		if ctx.Err() == nil {
			k.failed, k.failedAt = err, b.Now()
		}
		return abilities{}, err
	case found != k.are || k.until.IsZero():
		b.Logger.Info("what KubeVirt can do", "rebootPolicy", found.rebootPolicy, "emptyTray", found.emptyTray)
	}
	k.until, k.failed = now.Add(abilitiesLife), nil
	k.become(found)
	return found, nil
}

// become takes over what KubeVirt can do. The caller holds the lock.
func (k *knownAbilities) become(found abilities) {
	was := k.are
	k.are = found
	if was.rebootPolicy && !found.rebootPolicy || was.emptyTray && !found.emptyTray {
		k.worse()
	}
}

// relearn finds out anew what KubeVirt can do, on any machine.
func (b *Backend) relearn(ctx context.Context) {
	k := &b.known
	k.mu.Lock()
	if !k.until.IsZero() {
		k.until = b.Now()
	}
	k.mu.Unlock()
	anybody := b.store.witnesses(key{})
	if len(anybody) == 0 {
		return
	}
	if _, err := b.abilities(ctx, anybody[0]); err != nil {
		b.Logger.Debug("what KubeVirt can do is not known yet", "err", err)
	}
}

// tryAbilities tries out what KubeVirt can do on the first machine that tells, this one if it does.
func (b *Backend) tryAbilities(ctx context.Context, m *machine) (abilities, error) {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	found, err := b.probe(ctx, m)
	if err == nil || !saysNothing(err) {
		return found, err
	}
	for _, other := range b.store.witnesses(m.key) {
		if found, next := b.probe(ctx, other); next == nil || !saysNothing(next) {
			return found, next
		}
	}
	return abilities{}, err
}

// saysNothing reports whether a dry run failed because of the machine, so that another one may tell more.
func saysNothing(err error) bool {
	return errors.Is(err, redfish.ErrNotFound) || apierrors.IsNotFound(err) || overtaken(err) ||
		apierrors.IsInvalid(err) || apierrors.IsForbidden(err) || apierrors.IsBadRequest(err)
}

const (
	// witnessesOfNamespace bounds how many machines of one namespace are asked, so that a tenant cannot keep away
	// the machines of the others.
	witnessesOfNamespace = 2
	// mostWitnesses bounds how many machines are asked in all.
	mostWitnesses = 8
)

// witnesses are machines other than this one, in no order, on which it can be tried out what KubeVirt can do.
func (s *store) witnesses(not key) []*machine {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var list []*machine
	of := map[string]int{}
	for k, m := range s.machines {
		if k != not && m.vm != nil && m.vm.deleted.IsZero() && of[k.namespace] < witnessesOfNamespace && len(list) < mostWitnesses {
			of[k.namespace]++
			list = append(list, m)
		}
	}
	return list
}

// wrong reports whether KubeVirt has refused a patch because it cannot do what it was found to be able to. From then
// on it is known.
func (k *knownAbilities) wrong(err error) bool {
	lacks := lacking(err)
	if lacks == (abilities{}) {
		return false
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.become(abilities{rebootPolicy: k.are.rebootPolicy && !lacks.rebootPolicy, emptyTray: k.are.emptyTray && !lacks.emptyTray})
	return true
}

// What KubeVirt's validation says of what it cannot do (pkg/virt-api/webhooks/validating-webhook/admitters), word by
// word: a message may hold text of a tenant, too.
const (
	policyGateOff = "RebootPolicy is specified but the RebootPolicy feature gate is not enabled"
	trayGateOff   = "DeclarativeHotplugVolumes feature gate not enabled, cannot define an empty CD-ROM disk"
	// noTrays is the end of what KubeVirt before 1.6 says, which knows no empty drives.
	noTrays = ".Name 'kubevirt-redfish-cd' not found."
)

// lacking are the abilities that KubeVirt says it does not have.
func lacking(err error) abilities {
	var lacks abilities
	var status apierrors.APIStatus
	if !apierrors.IsInvalid(err) || !errors.As(err, &status) || status.Status().Details == nil {
		return lacks
	}
	for _, cause := range status.Status().Details.Causes {
		lacks.rebootPolicy = lacks.rebootPolicy || cause.Message == policyGateOff
		lacks.emptyTray = lacks.emptyTray || cause.Message == trayGateOff || strings.HasSuffix(cause.Message, noTrays)
	}
	return lacks
}

// probe tries what KubeVirt admits on a machine, again when somebody has changed it meanwhile.
func (b *Backend) probe(ctx context.Context, m *machine) (abilities, error) {
	found, err := b.actor.probe(ctx, m)
	for try := 1; err != nil && overtaken(err) && try < attempts; try++ {
		if m = b.after(ctx, m); m == nil || m.vm == nil {
			return abilities{}, redfish.ErrNotFound
		}
		found, err = b.actor.probe(ctx, m)
	}
	return found, err
}

// probe tries what KubeVirt admits on a machine. Without anything of ours the machine must be valid, and a refusal
// of what is tried must say that KubeVirt cannot do it, else it says nothing.
func (a *actor) probe(ctx context.Context, m *machine) (abilities, error) {
	bare := layout(m, m.override().disarmed(), nil, abilities{})
	if _, err := a.dryRun(ctx, m, bare.spec); err != nil {
		return abilities{}, err
	}
	terminate := operation{Op: "add", Path: policyPath, Value: rebootPolicyTerminate}
	policy, err := a.dryRun(ctx, m, append(bare.spec, terminate))
	if err != nil && !lacking(err).rebootPolicy {
		return abilities{}, err
	}
	tray := layout(m, m.override().disarmed(), []drive{{device: redfish.MediaCd}}, abilities{emptyTray: true})
	_, noTray := a.dryRun(ctx, m, tray.spec)
	if noTray != nil && !lacking(noTray).emptyTray {
		return abilities{}, noTray
	}
	// An older KubeVirt does not know the policy and drops it without a word.
	kept := err == nil && policy.Spec.Template.Spec.Domain.RebootPolicy == rebootPolicyTerminate
	legacy, err := a.legacyHotplug(ctx)
	return abilities{rebootPolicy: kept, emptyTray: noTray == nil && !legacy}, err
}

// legacyHotplug reports whether the HotplugVolumes gate is on. KubeVirt then admits empty CD-ROM drives but changes no
// disc, which a dry run cannot show. KubeVirt lets every authenticated user list its KubeVirt object.
func (a *actor) legacyHotplug(ctx context.Context) (bool, error) {
	var list virtv1.KubeVirtList
	err := a.getOptional(ctx, "/apis/kubevirt.io/v1/kubevirts", &list)
	return slices.ContainsFunc(list.Items, func(k virtv1.KubeVirt) bool {
		developer := k.Spec.Configuration.DeveloperConfiguration
		return developer != nil && slices.Contains(developer.FeatureGates, "HotplugVolumes")
	}), err
}

// dryRun is what the VM would be after the operations on its spec.
func (a *actor) dryRun(ctx context.Context, m *machine, ops []operation) (*wireVM, error) {
	body, err := json.Marshal(append([]operation{sameSpec(m)}, ops...))
	if err != nil {
		return nil, fmt.Errorf("encoding a patch: %w", err)
	}
	request := a.raw.Patch(types.JSONPatchType).AbsPath(vmPath(m.namespace)+"/"+m.name).Param("dryRun", "All")
	text, err := answer(request.Body(body).Do(ctx))
	if err != nil {
		return nil, err
	}
	var object wireVM
	if err := json.Unmarshal(text, &object); err != nil {
		return nil, fmt.Errorf("decoding the answer to a patch: %w", err)
	}
	return &object, nil
}
