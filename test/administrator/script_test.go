package administrator

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
)

// action is something that an administrator does. If its target is absent or the request is refused, nothing happens.
type action struct {
	// weight is its share of the random choices. Without one, it only follows another action.
	weight int
	// args has one pattern per argument. See [drawArgument].
	args string
	run  func(*administrator, []string)
	// then lists the verbs that tend to follow, with the same arguments as far as they take those.
	then string
}

// A member or control plane as the argument of a node action stands for its nodes, because scheduling is not repeatable.
var actions = map[string]action{
	"wait":          {0, "", (*administrator).wait, ""},
	"linger":        {0, "", (*administrator).linger, ""},
	"await-checks":  {0, "VCP", (*administrator).awaitChecks, ""},
	"await-pending": {0, "VCP-MEMBER", (*administrator).awaitPending, ""},

	"delete-vcp":    {2, "VCP background|background|orphan", (*administrator).deleteVCP, "wait edit apply-vcp"},
	"apply-vcp":     {0, "VCP", (*administrator).applyVCP, "wait repair leave-etcd"},
	"delete-vm":     {3, "MEMBER", (*administrator).deleteVM, "apply-vm repair"},
	"apply-vm":      {0, "MEMBER", (*administrator).applyVM, ""},
	"delete-disk":   {2, "MEMBER root|etcd|etcd", (*administrator).deleteDisk, "apply-disk repair"},
	"apply-disk":    {0, "MEMBER root|etcd", (*administrator).applyDisk, ""},
	"delete-pod":    {3, "MEMBER", (*administrator).deletePod, ""},
	"delete-secret": {2, "MEMBER", (*administrator).deleteSecret, "apply-secret"},
	"apply-secret":  {0, "MEMBER", (*administrator).applySecret, ""},
	"delete-pdb":    {2, "PLANE", (*administrator).deletePDB, "apply-pdb"},
	"apply-pdb":     {0, "PLANE", (*administrator).applyPDB, ""},
	"unlabel":       {4, "MEMBER vm|vmi|pod|dv|pvc cluster|cluster|member|managed-by", (*administrator).unlabel, "relabel"},
	"relabel":       {0, "MEMBER", (*administrator).relabel, ""},
	"label":         {1, "vms|vms|pods", (*administrator).labelInPlace, ""},
	"clone":         {1, "MEMBER Always|Halted", (*administrator).clone, "delete-clone"},
	"delete-clone":  {0, "MEMBER", (*administrator).deleteClone, ""},
	"restore":       {1, "PLANE ORDER", (*administrator).backUpAndRestore, "wait repair"},

	"snapshot":      {3, "MEMBER", (*administrator).snapshot, "revert"},
	"revert":        {0, "MEMBER", (*administrator).revert, "wait repair"},
	"migrate":       {3, "MEMBER", (*administrator).migrate, "wait end-migration"},
	"end-migration": {0, "MEMBER finish|finish|cancel", (*administrator).endMigration, ""},

	"edit":      {1, "VCP 1|3|3|5 Retain|Delete", (*administrator).edit, "apply-vcp"},
	"memory":    {2, "VCP 2Gi|3Gi|4Gi", (*administrator).setMemory, ""},
	"rename":    {2, "VCP disk|network", (*administrator).rename, "undo"},
	"undo":      {0, "VCP", (*administrator).undoRenames, ""},
	"source":    {3, "VCP first|second|missing|blank", (*administrator).setSource, "wait correct"},
	"size":      {2, "VCP 1Gi|20Gi|" + mistypedSize, (*administrator).setSize, "wait correct"},
	"correct":   {0, "VCP", (*administrator).correctDisks, ""},
	"stabilize": {0, "VCP " + stabilization + "|" + slowStabilization, (*administrator).setStabilization, ""},
	"repair":    {2, "PLANE", (*administrator).repair, ""},

	"scale-up":      {2, "VCP", (*administrator).scaleUp, "wait repair wait scale-down"},
	"add-blank":     {2, "VCP", (*administrator).addBlankMembers, "wait check-drain wait repair"},
	"scale-down":    {2, "VCP", (*administrator).scaleDown, "leave-etcd"},
	"recreate":      {2, "VCP 1|3|3|3|5", (*administrator).recreate, "wait repair wait repair leave-etcd"},
	"leave-etcd":    {0, "VCP done|early|early", (*administrator).leaveEtcd, "wait wait check-drain remove-voters"},
	"remove-voters": {0, "VCP", (*administrator).removeVoters, "delete-nodes"},
	"delete-nodes":  {0, "VCP", (*administrator).deleteNodes, ""},

	"stop-etcd":         {3, "VCP-MEMBER", (*administrator).stopEtcd, "wait wait start-etcd"},
	"start-etcd":        {0, "VCP-MEMBER", (*administrator).startEtcd, ""},
	"add-dead-voter":    {1, "VCP", (*administrator).addDeadVoter, "wait wait remove-dead-voter"},
	"remove-dead-voter": {0, "VCP", (*administrator).removeDeadVoter, ""},
	"drop-rule":         {1, "VCP", (*administrator).dropRule, "await-checks restart check-drain accept-rule"},
	"accept-rule":       {0, "VCP", (*administrator).acceptRule, ""},

	"reset":    {6, "VCP-MEMBER " + resetTypes, (*administrator).reset, "power-on"},
	"power-on": {0, "VCP-MEMBER", (*administrator).resetOn, ""},

	"evict":              {8, "MEMBER", (*administrator).evictMember, ""},
	"drain":              {4, "MEMBER", (*administrator).drain, "wait uncordon"},
	"empty":              {4, "MEMBER " + marks + "|" + otherTaint + " evict|evict|delete", (*administrator).empty, "wait uncordon"},
	"evict-beside-blank": {0, "VCP-MEMBER", (*administrator).evictBesideBlank, ""},
	"check-drain":        {4, "MEMBER|PLANE", (*administrator).checkDrain, ""},
	"uncordon":           {0, "", (*administrator).uncordonAll, ""},
	"maintain":           {4, "MEMBER|PLANE", (*administrator).maintain, "wait abort"},
	"abort":              {0, "", (*administrator).abort, ""},
	"override":           {1, "MEMBER", (*administrator).override, "end-override"},
	"override-all":       {1, "PLANE", (*administrator).overrideAll, "end-override"},
	"block":              {2, "MEMBER RerunOnFailure", (*administrator).setRunStrategy, "wait unblock"},
	"unblock":            {0, "MEMBER Always", (*administrator).setRunStrategy, ""},
	"end-override":       {0, "", (*administrator).endOverrides, ""},
	"restart":            {3, "VCP|VCP-MEMBER", (*administrator).restart, ""},
	"replace":            {1, "VCP-MEMBER plain|--left-etcd", (*administrator).replace, ""},
	"boot":               {4, "VCP|VCP-MEMBER plain|running", (*administrator).boot, ""},

	"crash":              {3, "MEMBER", (*administrator).crash, ""},
	"hang":               {3, "VCP-MEMBER", (*administrator).hang, "wait"},
	"stop-agent":         {2, "VCP|VCP-MEMBER", (*administrator).stopAgents, "wait check-drain start-agent"},
	"start-agent":        {0, "VCP|VCP-MEMBER", (*administrator).startAgents, ""},
	"stall-pod":          {2, "MEMBER", (*administrator).stallPod, "wait override-all attach-volumes"},
	"attach-volumes":     {0, "PLANE", (*administrator).attachVolumes, ""},
	"lose-node":          {1, "MEMBER plain|fence", (*administrator).loseNode, "recover-nodes"},
	"recover-nodes":      {0, "", (*administrator).recoverNodes, ""},
	"add-webhook":        {2, "PLANE deletions|evictions|both 2s|5s|8s", (*administrator).addSlowWebhook, "wait remove-webhook"},
	"remove-webhook":     {0, "PLANE", (*administrator).removeSlowWebhook, ""},
	"stop-controller":    {1, "", (*administrator).stopController, "start-controller"},
	"pause-controller":   {0, "", (*administrator).pauseController, ""},
	"start-controller":   {0, "", (*administrator).startController, ""},
	"restart-controller": {1, "", (*administrator).restartController, ""},
	"roll-controller":    {1, "", (*administrator).rollController, ""},
	"withdraw":           {1, "PERMISSION", (*administrator).withdraw, "grant"},
	"grant":              {0, "", (*administrator).grantAll, ""},
}

type step struct {
	verb string
	args []string
}

func (s step) String() string { return strings.Join(append([]string{s.verb}, s.args...), " ") }

// script begins with the step "setup", whose arguments [administrator.setUp] describes.
type script []step

func (s script) String() string {
	var texts []string
	for _, next := range s {
		texts = append(texts, next.String())
	}
	return strings.Join(texts, "; ")
}

func parseScript(text string) (s script, err error) {
	for part := range strings.SplitSeq(text, ";") {
		verb, rest, _ := strings.Cut(strings.TrimSpace(part), " ")
		next := step{verb, strings.Fields(rest)}
		a, known := actions[verb]
		switch {
		case len(s) == 0 && verb != "setup":
			return nil, fmt.Errorf("a script begins with setup, not with %q", next)
		case len(s) > 0 && (!known || len(next.args) != len(strings.Fields(a.args))):
			return nil, fmt.Errorf("%q is not an action with its arguments", next)
		}
		s = append(s, next)
	}
	return s, nil
}

// generator writes the script of one seed.
type generator struct {
	*rand.Rand
	// managed lists the control planes that have a VirtualizedControlPlane.
	managed []string
	// verbs holds each enabled verb as often as its weight.
	verbs []string
	// pending holds the steps that follow from earlier ones, oldest first.
	pending []step
	// connected is true if the control planes have target clusters.
	connected bool
}

// generate enables only about half of the actions for each seed. With all of them, the control planes would hardly
// ever be well enough for the product to disrupt them. Consecutive seeds open with each scene in turn, while all is still sound.
func generate(seed uint64, length int) script {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), managed: []string{east, west}}
	opening := scenes[seed%uint64(len(scenes))]
	s := script{g.setup(opening.needs)}
	for len(g.verbs) < 20 {
		g.enableVerbs()
	}
	s = append(s, g.cast(opening, g.managed[len(g.managed)-1])...)
	for len(s) <= length {
		if g.IntN(sceneOdds) == 0 {
			s = append(s, g.scene()...)
		}
		s = append(s, g.next())
	}
	return s[:length+1]
}

func (g *generator) setup(needs need) step {
	s := step{verb: "setup"}
	for _, option := range []string{"start", "preferred", "spare", "standby", "image", "restarts", "taints", "connected"} {
		isNeeded := option == "connected" && needs&connection != 0
		makesRoom := option == "preferred" || option == "spare"
		if isNeeded || g.IntN(2) == 0 && !(makesRoom && needs&noRoom != 0) {
			s.args = append(s.args, option)
		}
	}
	g.connected = slices.Contains(s.args, "connected")
	if g.IntN(4) == 0 {
		s.args = append(s.args, "protected")
	}
	size := pick(g, []string{"", "", "", "one", "five", "five"})
	if g.IntN(2) == 0 {
		g.managed = []string{east}
		s.args = append(s.args, fmt.Sprintf("unmanaged=%d,%d,%d", 1+g.IntN(3), 1+g.IntN(3), 1+g.IntN(3)))
		g.pending = []step{g.draw("label", nil)}
	}
	// The first scene plays in west, which has three members, unless that is unmanaged.
	spoilsScene := len(g.managed) == 1 && (size == "one" || needs&threeMembers != 0)
	if size != "" && !spoilsScene {
		s.args = append(s.args, size)
	}
	return s
}

func (g *generator) enableVerbs() {
	g.verbs = nil
	for _, verb := range slices.Sorted(maps.Keys(actions)) {
		if g.IntN(2) == 0 && (verb != "label" || len(g.managed) == 1) {
			g.verbs = append(g.verbs, slices.Repeat([]string{verb}, actions[verb].weight)...)
		}
	}
}

// next is the more likely to follow up on an earlier step, the more of them are waiting.
func (g *generator) next() (s step) {
	switch {
	case g.IntN(20) == 0:
		return step{verb: "wait"}
	case g.IntN(len(g.pending)+3) >= 3:
		s, g.pending = g.pending[0], g.pending[1:]
	default:
		s = g.draw(pick(g, g.verbs), nil)
	}
	for verb := range strings.FieldsSeq(actions[s.verb].then) {
		if g.IntN(8) > 0 {
			g.pending = append(g.pending, g.draw(verb, s.args))
		}
	}
	return s
}

// draw returns a step whose first arguments are inherited from an earlier step.
func (g *generator) draw(verb string, inherited []string) step {
	s := step{verb: verb}
	for i, pattern := range strings.Fields(actions[verb].args) {
		switch {
		case i >= len(inherited), i > 0 && !slices.Contains(strings.Split(pattern, "|"), inherited[i]):
			s.args = append(s.args, g.drawArgument(pattern))
		case pattern == "PLANE":
			s.args = append(s.args, planeOf(inherited[i]))
		default:
			s.args = append(s.args, inherited[i])
		}
	}
	return s
}

// drawArgument chooses among the alternatives of a pattern, and fills in those in capitals.
func (g *generator) drawArgument(pattern string) string {
	switch choice := pick(g, strings.Split(pattern, "|")); choice {
	case "PLANE":
		return pick(g, planeNames)
	case "VCP":
		return pick(g, g.managed)
	case "MEMBER":
		return memberName(pick(g, planeNames), g.IntN(3))
	case "VCP-MEMBER":
		return memberName(pick(g, g.managed), g.IntN(3))
	case "PERMISSION":
		return pick(g, permissions)
	case "ORDER":
		order := slices.Clone(veleroOrder)
		if g.IntN(3) > 0 {
			g.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
		}
		return strings.Join(order, ",")
	default:
		return choice
	}
}

func pick(g *generator, choices []string) string { return choices[g.IntN(len(choices))] }
