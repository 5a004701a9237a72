package administrator

import (
	"slices"
	"strings"
)

// A scene is a run of actions that meet a case which single random choices would hardly ever reach. P stands for a control
// plane, A and B for two of its members, and each word may have alternatives.
const (
	// A drain waits while the controller is lost. The eviction stands in for its next attempt.
	outage = "await-checks P; drain A; stop-controller|pause-controller; evict A; start-controller; uncordon"
	resetA = "reset A " + resetTypes
	resetB = "reset B " + resetTypes
)

var (
	scenes = []string{
		"delete-disk A etcd; " + outage,
		"drain A; await-checks P; " + resetB + "; uncordon; power-on B",
		"hang B; await-checks P; " + resetA + "; " + resetB + "; power-on A; power-on B",
		"await-checks P; reset A ForceOff|GracefulShutdown; " + resetB + "; power-on A; power-on B",
	}
	// connectedScenes have faults that only a target cluster shows.
	connectedScenes = []string{
		"stop-etcd B; " + outage + "; start-etcd B",
		"add-dead-voter P; " + outage + "; remove-dead-voter P",
		"stop-etcd B; await-checks P; " + resetA + "; " + resetB + "; power-on A; power-on B",
		"add-dead-voter P; await-checks P; " + resetA + "; remove-dead-voter P; power-on A",
	}
)

// sceneOdds is the number of other steps for each scene.
const sceneOdds = 40

func (g *generator) scene() (steps []step) {
	choices := scenes
	if g.connected {
		choices = slices.Concat(scenes, connectedScenes, connectedScenes)
	}
	plane, order := pick(g, g.managed), g.Perm(3)
	cast := map[string]string{"P": plane, "A": memberName(plane, order[0]), "B": memberName(plane, order[1])}
	for text := range strings.SplitSeq(pick(g, choices), ";") {
		words := strings.Fields(text)
		for i, word := range words {
			if words[i] = cast[word]; words[i] == "" {
				words[i] = g.drawArgument(word)
			}
		}
		steps = append(steps, step{words[0], words[1:]})
	}
	return steps
}
