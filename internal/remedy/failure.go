package remedy

// Failure says why a request was refused, or why a task did not complete. The zero value means that nothing has failed.
type Failure struct {
	// Reason is safe to show to clients, and lacks the text of Remedy.
	Reason string
	// Remedy may be empty, or unknown if a later release has stored it.
	Remedy ID
}

// For returns a failure that has this remedy.
func (id ID) For(reason string) Failure { return Failure{Reason: reason, Remedy: id} }

// Without returns a failure that has none of this package's remedies.
func Without(reason string) Failure { return Failure{Reason: reason} }

// Exists reports whether something has failed.
func (f Failure) Exists() bool { return f.Reason != "" }

// WithPrefix puts a text before the reason.
func (f Failure) WithPrefix(prefix string) Failure { return f.Remedy.For(prefix + f.Reason) }

// String returns the reason, followed by the remedy in the terms of the API.
func (f Failure) String() string {
	if f.Remedy.Text() == "" {
		return f.Reason
	}
	return f.Reason + " " + f.Remedy.Text()
}
