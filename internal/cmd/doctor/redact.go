package doctor

import (
	"encoding/json"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

var (
	urlLogin = regexp.MustCompile(`://[^/\s"]*@`)
	// failedLogin is the user name of a refused request, where people sometimes type their password.
	failedLogin = regexp.MustCompile(`(\blogin(?:":|=))(?:"(?:\\.|[^"\\])*"|\S+)`)
	// headerSecret is for the legacy product's log.
	headerSecret = regexp.MustCompile(`(?i)\b(authorization|x-auth-token)(["\\]*[:=]).*`)
)

// redactLogLine withholds what can quote a password from an invalid configuration; see [installation.describeProblem].
func redactLogLine(line string) string {
	isFatal := strings.HasPrefix(line, cmdutil.Program+": ")
	if isFatal || strings.Contains(line, "configuration") {
		return "(withheld: a fatal error or a line about the configuration)\n"
	}
	return headerSecret.ReplaceAllString(failedLogin.ReplaceAllString(line, `$1"(withheld)"`), "$1$2(withheld)")
}

// redact returns a value as YAML, without the logins and queries of the URLs in it.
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
			lines = append(lines, text.Printable(text.WithoutQueries(urlLogin.ReplaceAllString(line, "://"))))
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
