package administrator

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

var (
	seeds     = flag.Uint64("seeds", 1, "number of seeds, starting with -seed")
	steps     = flag.Int("steps", 25, "actions per seed")
	replay    = flag.String("replay", "", "script to run instead of the seeds, as a failure prints it")
	shrink    = flag.Bool("shrink", false, "after a violation, drop actions while it still occurs; takes minutes")
	patience  = flag.Duration("patience", harness.Timeout, "how long a drain may be blocked once the faults have ended")
	manifests = flag.String("manifests", "../../manifests/base", "kustomization to install; set it with E2E_BINARY")
)

func TestMain(m *testing.M) { os.Exit(harness.Main(m.Run)) }

func TestRandomAdministratorLosesNeitherDataNorQuorum(t *testing.T) {
	l := installProduct(t)
	if *replay != "" {
		s, err := parseScript(*replay)
		require.NoError(t, err)
		l.check(t, s)
		return
	}
	first := tier.Seed(t)
	for seed := first; seed < first+*seeds; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) { l.check(t, generate(seed, *steps)) })
	}
}

// failure is a violation and the part of the script that led to it.
type failure struct {
	*violation
	script script
}

func (l *lab) check(t *testing.T, s script) {
	f := l.run(t, s)
	if f == nil {
		return
	}
	if *shrink {
		f = shrinkFailure(f, func(s script) *failure { return l.run(t, s) })
	}
	t.Fatalf("%s\nto repeat its %d actions:\nmake soak-administrator ARGS=\"-replay '%s'\"", f.violation, len(f.script)-1, f.script)
}

// run plays a script in a subtest, which cleans up the lab. The subtest fails only if the lab does.
func (l *lab) run(t *testing.T, s script) (f *failure) {
	if !t.Run("run", func(t *testing.T) { f = newAdministrator(t, l).play(s) }) {
		t.Fatalf("the run did not finish: %s", s)
	}
	return f
}

// stepPause lets the cluster begin to react to an action. Most of the reaction overlaps with the next ones.
const stepPause = 100 * time.Millisecond

func (a *administrator) play(s script) *failure {
	a.setUp(s[0].args)
	for i, next := range s[1:] {
		a.logf("%d: %s", i+1, next)
		actions[next.verb].run(a, next.args)
		time.Sleep(stepPause)
		a.skipBackoffs()
		a.guardAnswers()
		if v := a.history.violation(); v != nil {
			return &failure{v, s[:i+2]}
		}
	}
	if v := a.drainEveryNode(); v != nil {
		return &failure{v, s}
	}
	return nil
}

// shrinkFailure drops ever smaller runs of actions, and keeps each script that breaks the same rule.
func shrinkFailure(f *failure, run func(script) *failure) *failure {
	for size := len(f.script) / 2; size > 0; size /= 2 {
		for start := 1; start < len(f.script); {
			shorter := slices.Delete(slices.Clone(f.script), start, min(start+size, len(f.script)))
			if again := run(shorter); again != nil && again.rule == f.rule {
				f = again
			} else {
				start += size
			}
		}
	}
	return f
}
