package sim

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

// FaultHelp documents the fault syntax for --help.
const FaultHelp = `A fault consists of selectors and effects, as in
"verb=list resource=virtualmachines status=500 times=3".

The selectors choose the requests. Without any, the fault affects all requests:
  user=NAME group=NAME resource=PLURAL[/SUBRESOURCE]
  verb=get|list|watch|create|update|patch|delete|deletecollection

The effects say what happens to those requests:
  latency=DURATION     delay the request
  status=CODE          respond with this status; retry-after=DURATION sets Retry-After
  deny                 respond with 403, like an RBAC denial
  hang                 never respond
  drop, drop-answer    close the connection before, or after, executing the request
  watch-lag=DURATION   delay watch events
  times=N              affect only the next N requests

Two more faults act only once, when you inject them:
  drop-watches resource=PLURAL   close the watches of that resource
  expire resource=PLURAL         expire its resource versions`

var verbs = []string{"get", "list", "watch", "create", "update", "patch", "delete", "deletecollection"}

func (r *Rule) flags() map[string]*bool {
	return map[string]*bool{"deny": &r.Deny, "hang": &r.Hang, "drop": &r.Drop, "drop-answer": &r.DropAnswer}
}

func (r *Rule) names() map[string]*string {
	return map[string]*string{"user": &r.User, "verb": &r.Verb, "group": &r.Group, "resource": &r.Resource}
}

func (r *Rule) durations() map[string]*time.Duration {
	return map[string]*time.Duration{"latency": &r.Latency, "retry-after": &r.RetryAfter, "watch-lag": &r.WatchLag}
}

func (r *Rule) numbers() map[string]*int {
	return map[string]*int{"status": &r.Status, "times": &r.Times}
}

// ParseRule parses a fault. See FaultHelp for the syntax.
func ParseRule(text string) (Rule, error) {
	var r Rule
	for word := range strings.FieldsSeq(text) {
		if err := r.setOption(word); err != nil {
			return Rule{}, err
		}
	}
	return r, r.validate()
}

func (r *Rule) setOption(word string) error {
	name, value, hasValue := strings.Cut(word, "=")
	if flag, ok := r.flags()[name]; ok && !hasValue {
		*flag = true
		return nil
	}
	var err error
	if text, ok := r.names()[name]; ok && hasValue {
		*text = value
	} else if d, ok := r.durations()[name]; ok && hasValue {
		*d, err = time.ParseDuration(value)
	} else if n, ok := r.numbers()[name]; ok && hasValue {
		*n, err = strconv.Atoi(value)
	} else {
		return fmt.Errorf("fault: unknown option %q (see kubevirt-redfish simulate --help)", word)
	}
	if err != nil {
		return fmt.Errorf("fault: invalid option %q: %w", word, err)
	}
	return nil
}

func (r *Rule) validate() error {
	switch modes := r.countFailureModes(); {
	case modes > 1:
		return errors.New("fault: status, deny, hang, drop and drop-answer are mutually exclusive")
	case modes == 0 && r.Latency == 0 && r.WatchLag == 0:
		return errors.New("fault: no effect specified (see kubevirt-redfish simulate --help)")
	case r.Status != 0 && (r.Status < http.StatusBadRequest || r.Status > 599):
		return fmt.Errorf("fault: status %d must be between 400 and 599", r.Status)
	case r.Verb != "" && !slices.Contains(verbs, r.Verb):
		return fmt.Errorf("fault: unknown verb %q: must be one of %s", r.Verb, strings.Join(verbs, ", "))
	case min(time.Duration(r.Times), r.Latency, r.WatchLag, r.RetryAfter) < 0:
		return errors.New("fault: counts and durations must not be negative")
	}
	return checkResource(r.Resource)
}

// countFailureModes counts the rule's effects other than delays.
func (r *Rule) countFailureModes() int {
	n := 0
	for _, on := range r.flags() {
		if *on {
			n++
		}
	}
	if r.Status != 0 {
		n++
	}
	return n
}

// checkResource rejects resources that the simulator does not serve. An empty target matches all.
func checkResource(target string) error {
	plural, _, _ := strings.Cut(target, "/")
	served := func(t *resource.Type) bool { return t.Plural == plural }
	if target == "" || slices.ContainsFunc(resource.All, served) || reviews[plural] != nil {
		return nil
	}
	for _, r := range virt.APIResources() {
		if r.Name == target {
			return nil
		}
	}
	return fmt.Errorf("fault: unknown resource %q", target)
}

// String returns the form that ParseRule accepts.
func (r Rule) String() string {
	var words []string
	for name, value := range r.names() {
		if *value != "" {
			words = append(words, name+"="+*value)
		}
	}
	for name, value := range r.durations() {
		if *value != 0 {
			words = append(words, name+"="+value.String())
		}
	}
	for name, value := range r.numbers() {
		if *value != 0 {
			words = append(words, name+"="+strconv.Itoa(*value))
		}
	}
	for name, on := range r.flags() {
		if *on {
			words = append(words, name)
		}
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

// Inject parses and activates a fault. See FaultHelp for the syntax.
func (f *Faults) Inject(text string) error {
	activate, err := f.parse(text)
	if err != nil {
		return err
	}
	activate()
	return nil
}

// parse returns the function that activates a fault.
func (f *Faults) parse(text string) (activate func(), err error) {
	oneShot := map[string]func(string){"drop-watches": f.DropWatches, "expire": f.Expire}
	words := strings.Fields(text)
	if len(words) > 0 && oneShot[words[0]] != nil {
		plural, ok := strings.CutPrefix(strings.Join(words[1:], " "), "resource=")
		if !ok || plural == "" {
			return nil, fmt.Errorf("fault: %s takes exactly one option, resource=PLURAL", words[0])
		}
		if err := checkResource(plural); err != nil {
			return nil, err
		}
		return func() { oneShot[words[0]](plural) }, nil
	}
	r, err := ParseRule(text)
	if err != nil {
		return nil, err
	}
	return func() { f.Add(r) }, nil
}

// Rules returns the active rules.
func (f *Faults) Rules() []Rule {
	f.mu.Lock()
	defer f.mu.Unlock()
	rules := make([]Rule, len(f.rules))
	for i, r := range f.rules {
		rules[i] = r.Rule
	}
	return rules
}

// Clear removes all rules.
func (f *Faults) Clear() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.remove(func(*activeRule) bool { return true })
}
