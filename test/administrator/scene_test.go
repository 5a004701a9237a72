package administrator

import "strings"

// A scene is a run of actions that meet a case which single random choices would hardly ever reach. P stands for a control
// plane, A and B for two of its members, and each word may have alternatives.
type scene struct {
	needs need
	text  string
}

// need is what a scene requires of the set-up to meet its case. A script's first scene gets it all. Later ones take their
// chance, except for the connection.
type need int

const (
	// connection: only a target cluster shows the fault, or that a member has no Node.
	connection need = 1 << iota
	// threeMembers: a second member that goes down ends quorum.
	threeMembers
	// noRoom: a drained member has no other node to run on.
	noRoom
)

const (
	// A drain waits while the controller is lost. The eviction stands in for its next attempt.
	outage = "await-checks P; drain A; stop-controller|pause-controller; evict A; start-controller; uncordon"
	resetA = "reset A " + resetTypes
	resetB = "reset B " + resetTypes
	// slowEnd waits for the requests that a slow webhook holds.
	slowEnd = "; uncordon; remove-webhook P"
)

var (
	taints = strings.Join(drainTaints, "|")
	// In these, the removal of A has been allowed, and has waited for a slow webhook for longer than an eviction counts.
	slowDeletion = "await-checks P; add-webhook P deletions|both 8s; empty A " + marks + " delete; linger; "
	slowEviction = "await-checks P; add-webhook P both 8s; empty A " + marks + " evict; linger; "
)

var scenes = []scene{
	{0, "delete-disk A etcd; " + outage},
	{0, "drain A; await-checks P; " + resetB + "; uncordon; power-on B"},
	{0, "hang B; await-checks P; " + resetA + "; " + resetB + "; power-on A; power-on B"},
	{0, "await-checks P; reset A ForceOff|GracefulShutdown; " + resetB + "; power-on A; power-on B"},
	{connection, "stop-etcd B; " + outage + "; start-etcd B"},
	{connection, "add-dead-voter P; " + outage + "; remove-dead-voter P"},
	{connection, "stop-etcd B; await-checks P; " + resetA + "; " + resetB + "; power-on A; power-on B"},
	{connection, "add-dead-voter P; await-checks P; " + resetA + "; remove-dead-voter P; power-on A"},

	{threeMembers | noRoom, slowDeletion + "empty B " + marks + " evict|delete" + slowEnd},
	{threeMembers | noRoom, slowDeletion + "reset B ForceOff|GracefulShutdown" + slowEnd + "; power-on B"},
	{threeMembers | noRoom, slowEviction + "empty B " + marks + " delete" + slowEnd},
	{threeMembers | noRoom, slowEviction + "empty B " + marks + " evict; " + resetB + slowEnd + "; power-on B"},
	// Only the PDB keeps the sick member, so the controller has to delete its pod.
	{connection, "stop-etcd A; await-checks P; add-webhook P deletions|both 2s|5s; check-drain A; remove-webhook P"},
	{connection, "stop-etcd A; await-checks P; empty A " + otherTaint + " evict; wait; empty B " + taints + " evict; " +
		"empty A " + taints + " evict; wait; uncordon"},
	// Powering off a member that waits for its node does not free the others for a reset.
	{threeMembers | noRoom, "await-checks P; empty A " + marks + " evict; await-pending A; reset A ForceOff; await-checks P; " +
		resetB + "; uncordon; await-checks P; " + resetB + "; power-on A; power-on B"},
	{threeMembers, "hang B; stabilize P " + slowStabilization + "; await-checks P; " + resetA + "; " +
		"stabilize P " + stabilization + "; " + resetB + "; power-on A; power-on B"},
	{connection | threeMembers | noRoom, "add-blank P; await-checks P; evict-beside-blank A; evict B; uncordon"},
	// The controller deletes the pods, because the PDB counts the blank members.
	{connection | threeMembers | noRoom, "add-blank P; await-checks P; add-webhook P deletions 8s; " +
		"empty A " + marks + " evict; linger; empty B " + marks + " evict|delete; " + resetB + slowEnd + "; power-on B"},
}

// sceneOdds is the number of other steps for each scene.
const sceneOdds = 50

func (g *generator) scene() []step {
	for {
		if s := scenes[g.IntN(len(scenes))]; g.connected || s.needs&connection == 0 {
			return g.cast(s, pick(g, g.managed))
		}
	}
}

func (g *generator) cast(s scene, plane string) (steps []step) {
	order := g.Perm(3)
	cast := map[string]string{"P": plane, "A": memberName(plane, order[0]), "B": memberName(plane, order[1])}
	for text := range strings.SplitSeq(s.text, ";") {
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
