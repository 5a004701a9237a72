package conformance

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// registry is a message registry of DSP8011.
type registry struct {
	RegistryPrefix  string
	RegistryVersion string // three numbers
	Messages        map[string]struct{ NumberOfArgs int }
}

func readRegistries(dir string) (map[string]registry, error) {
	names, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("registry directory: %w", err)
	}
	out := map[string]registry{}
	for _, entry := range names {
		var r registry
		if err := readJSON(filepath.Join(dir, entry.Name()), &r); err != nil {
			return nil, err
		}
		if r.RegistryPrefix != "" { // the folder has the privilege registry, too
			out[r.RegistryPrefix] = r
		}
	}
	if _, ok := out["Base"]; !ok {
		return nil, errors.New("registry directory: no Base registry")
	}
	return out, nil
}

// messageID is prefix, version in two or three numbers, key.
var messageID = regexp.MustCompile(`^([A-Za-z]+)\.([0-9]+\.[0-9]+(?:\.[0-9]+)?)\.([A-Za-z]+)$`)

// argumentCount looks a message up in DMTF's registries.
func (s *Schemas) argumentCount(id string) (int, error) {
	prefix, _, _ := strings.Cut(id, ".")
	return s.registries[prefix].argumentCount(id)
}

// argumentCount looks a message up. The ID must have the registry's version, with or without the last number.
func (r registry) argumentCount(id string) (int, error) {
	m := messageID.FindStringSubmatch(id)
	if m == nil {
		return 0, fmt.Errorf("%q is not of the form Registry.x.y.Key", id)
	}
	if r.RegistryVersion != m[2] && !strings.HasPrefix(r.RegistryVersion, m[2]+".") {
		return 0, fmt.Errorf("%q is not of a known registry version", id)
	}
	message, ok := r.Messages[m[3]]
	if !ok {
		return 0, fmt.Errorf("%q is not in the registry", id)
	}
	return message.NumberOfArgs, nil
}

// ErrorBody checks an error response: its schema, its message IDs and the properties that clients read, including both
// Severity and MessageSeverity.
func (s *Schemas) ErrorBody(body []byte) error {
	object, err := decode(body)
	if err != nil {
		return err
	}
	if _, ok := object["error"].(map[string]any); !ok {
		return errors.New("no error object")
	}
	errs := []error{s.ValidateObject(object)}
	content, _ := object["error"].(map[string]any)
	if text, _ := content["message"].(string); text == "" {
		errs = append(errs, errors.New("error.message is empty"))
	}
	code, _ := content["code"].(string)
	if _, err := s.argumentCount(code); err != nil {
		errs = append(errs, fmt.Errorf("error.code: %w", err))
	}
	messages, _ := content["@Message.ExtendedInfo"].([]any)
	if len(messages) == 0 {
		errs = append(errs, errors.New("no @Message.ExtendedInfo"))
	}
	for i, m := range messages {
		message, _ := m.(map[string]any)
		for _, text := range s.messageProblems(message) {
			errs = append(errs, fmt.Errorf("message %d: %s", i, text))
		}
	}
	return errors.Join(errs...)
}

// Event checks an event payload: its schema, and its messages as in ErrorBody.
func (s *Schemas) Event(body []byte) error {
	object, err := decode(body)
	if err != nil {
		return err
	}
	errs := []error{s.ValidateObject(object)}
	records, _ := object["Events"].([]any)
	if len(records) == 0 {
		errs = append(errs, errors.New("no Events"))
	}
	for i, r := range records {
		record, _ := r.(map[string]any)
		for _, text := range s.messageProblems(record) {
			errs = append(errs, fmt.Errorf("event %d: %s", i, text))
		}
	}
	return errors.Join(errs...)
}

func (s *Schemas) messageProblems(message map[string]any) []string {
	var out []string
	for _, name := range []string{"MessageId", "Message", "Resolution"} {
		if text, _ := message[name].(string); text == "" {
			out = append(out, "no "+name)
		}
	}
	severity, _ := message["MessageSeverity"].(string)
	if !slices.Contains([]string{"OK", "Warning", "Critical"}, severity) || message["Severity"] != severity {
		out = append(out, fmt.Sprintf("MessageSeverity is %q, Severity is %v", severity, message["Severity"]))
	}
	id, _ := message["MessageId"].(string)
	if want, err := s.argumentCount(id); err != nil {
		out = append(out, "MessageId: "+err.Error())
	} else if args, isArray := message["MessageArgs"].([]any); !isArray || len(args) != want {
		out = append(out, fmt.Sprintf("MessageArgs has %d of %d arguments", len(args), want))
	}
	return out
}

// errorProblems checks an error response with its headers.
func (s *Schemas) errorProblems(a *response) []string {
	r := &resource{resp: a}
	out := slices.Concat(checkContentType(r), checkODataVersion(r), checkCacheControl(r))
	if err := s.ErrorBody(a.body); err != nil {
		out = append(out, strings.Split(err.Error(), "\n")...)
	}
	return out
}
