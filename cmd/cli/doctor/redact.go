package doctor

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

var (
	// crashLine matches the lines of a Go stack trace, and the causes that the runtime words itself.
	crashLine = regexp.MustCompile(`^(panic: runtime error: .*|fatal error: .*|goroutine \d+ .*:|created by .*|` +
		`\S+\.\S+\([\da-fx{}?_,. ]*\)|\t\S+:\d+( \+0x.*)?)?\n$`)
	// failedLogin is the user name of a refused request, where people sometimes type their password.
	failedLogin = regexp.MustCompile(`(\blogin(?:":|=))(?:"(?:\\.|[^"\\])*"|\S+)`)
	// headerSecret is for the legacy product's log.
	headerSecret = regexp.MustCompile(`(?i)\b(authorization|x-auth-token)(["\\]*[:=]).*`)
)

const withheldLines = "(withheld: lines that can have secrets, such as debug entries and fatal errors)\n"

// redactLog replaces each run of lines that are not known to be safe with one notice.
func redactLog(log string) string {
	var kept strings.Builder
	for line := range strings.Lines(log) {
		if isSafeLogLine(line) {
			line = failedLogin.ReplaceAllString(line, `$1"(withheld)"`)
			kept.WriteString(headerSecret.ReplaceAllString(line, "$1$2(withheld)"))
		} else if !strings.HasSuffix(kept.String(), withheldLines) {
			kept.WriteString(withheldLines)
		}
	}
	return kept.String()
}

// isSafeLogLine also has to judge the logs of 0.4.0 and earlier releases, which have the bodies of Secrets at levels
// such as DEBUG and DEBUG-4. It requires a whole entry, because the tail of a log can begin within a long line.
func isSafeLogLine(line string) bool {
	var entry struct{ Level string }
	if json.Unmarshal([]byte(line), &entry) != nil {
		return crashLine.MatchString(line)
	}
	isAboveDebug := slices.Contains([]string{"INFO", "WARN", "ERROR"}, entry.Level)
	hasObject := strings.Contains(line, `"metadata":{`)
	mayQuotePassword := strings.Contains(line, "configuration") // see [installation.describeProblem]
	return isAboveDebug && !hasObject && !mayQuotePassword
}

// redact returns a value as YAML, with only the scheme and host of the URLs in it. The key to an ISO may be in its path.
func redact(value any) ([]byte, error) {
	encoded, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}
	var tree any
	if err := json.Unmarshal(encoded, &tree); err != nil {
		return nil, err
	}
	return yaml.Marshal(redactTree(tree))
}

func redactTree(node any) any {
	switch node := node.(type) {
	case string:
		var lines []string
		for line := range strings.SplitSeq(node, "\n") {
			lines = append(lines, text.Printable(imagesource.Scrub(line)))
		}
		return strings.Join(lines, "\n")
	case []any:
		for i := range node {
			node[i] = redactTree(node[i])
		}
	case map[string]any:
		for key := range node {
			node[key] = redactTree(node[key])
		}
	}
	return node
}
