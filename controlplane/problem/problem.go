// Package problem says why a member of a control plane is not healthy, or may not be taken down.
//
// The rule that finds a problem calls [New] with all its parts, and no other rule uses the same cause. So a search for a
// cause, or for the words of a message, leads to that rule. Code decides on the [Cause], and only people read the texts.
//
// The package imports nothing.
package problem

// Problem is the result of a check. The zero value means that the check has passed.
type Problem struct {
	Cause Cause `json:"cause,omitempty"`
	// Detail says what is wrong. It can quote other programs.
	Detail string `json:"detail,omitempty"`
	// Remedy is the one thing to do. It is empty if that depends on the member's phase: a guest agent that is not connected
	// needs only time while the guest boots.
	Remedy string `json:"remedy,omitempty"`
}

// None is the result of a check that has passed.
var None Problem

// New returns a problem.
func New(cause Cause, detail, remedy string) Problem {
	return Problem{Cause: cause, Detail: detail, Remedy: remedy}
}

// FromText is for a message whose cause is not known, as in a record of 0.5.0 or earlier. It returns [None] for "".
func FromText(message string) Problem {
	if message == "" {
		return None
	}
	return New(Unspecified, message, "")
}

// Exists reports whether the check has failed.
func (p Problem) Exists() bool { return p.Cause != "" }

// Prefixed puts context in front of the detail of a problem that exists.
func (p Problem) Prefixed(context string) Problem {
	if p.Exists() {
		p.Detail = context + p.Detail
	}
	return p
}

// String returns the message, which is "" for [None].
func (p Problem) String() string {
	if p.Remedy == "" {
		return p.Detail
	}
	return p.Detail + "; " + p.Remedy
}

// Messages returns the message of each problem.
func Messages(problems []Problem) (messages []string) {
	for _, p := range problems {
		messages = append(messages, p.String())
	}
	return messages
}
