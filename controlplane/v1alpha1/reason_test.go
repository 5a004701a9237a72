package v1alpha1

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	docLink    = regexp.MustCompile(`\[(\w+)\]`)
	quotedWord = regexp.MustCompile("[\"`]([A-Z][A-Za-z0-9]+)[\"`]")
)

// parseSources returns the files that match the pattern by path, except tests.
func parseSources(t *testing.T, positions *token.FileSet, pattern string) map[string]*ast.File {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	require.NoError(t, err)
	files := map[string]*ast.File{}
	for _, path := range paths {
		if !strings.HasSuffix(path, "_test.go") {
			files[filepath.ToSlash(path)], err = parser.ParseFile(positions, path, nil, parser.ParseComments)
			require.NoError(t, err)
		}
	}
	require.NotEmpty(t, files, pattern)
	return files
}

// declarations is what the package's source says about its string constants.
type declarations struct {
	reasonFile *ast.File
	// values is by name, and enums by the name of the type.
	values map[string]string
	enums  map[string][]string
}

func readDeclarations(t *testing.T) declarations {
	t.Helper()
	positions := token.NewFileSet()
	sources := parseSources(t, positions, "*.go")
	config := types.Config{Error: func(error) {}} // imports stay unresolved: the constants need none
	checked, _ := config.Check("", positions, slices.Collect(maps.Values(sources)), nil)
	d := declarations{reasonFile: sources["reason.go"], values: map[string]string{}, enums: map[string][]string{}}
	for _, name := range checked.Scope().Names() {
		if c, ok := checked.Scope().Lookup(name).(*types.Const); ok && c.Val().Kind() == constant.String {
			d.values[name] = constant.StringVal(c.Val())
			d.enums[c.Type().String()] = append(d.enums[c.Type().String()], d.values[name])
		}
	}
	return d
}

// reasons returns the reasons of each condition. A group belongs to the conditions that its comment links to.
func (d declarations) reasons() map[string][]string {
	all := map[string][]string{}
	for _, declaration := range d.reasonFile.Decls {
		group := declaration.(*ast.GenDecl)
		for _, link := range docLink.FindAllStringSubmatch(group.Doc.Text(), -1) {
			condition, isConstant := d.values[link[1]]
			if !isConstant {
				continue
			}
			for _, spec := range group.Specs {
				all[condition] = append(all[condition], d.values[spec.(*ast.ValueSpec).Names[0].Name])
			}
		}
	}
	return all
}

// The manual is generated from reason.go. Its test, in test/docs, requires an explanation of each reason there.
func TestEveryReasonIsDeclaredInOneFile(t *testing.T) {
	d := readDeclarations(t)
	for _, declaration := range d.reasonFile.Decls {
		for _, spec := range declaration.(*ast.GenDecl).Specs {
			delete(d.values, spec.(*ast.ValueSpec).Names[0].Name)
		}
	}
	for name := range d.values {
		require.NotRegexp(t, "^Reason", name, "move it to reason.go")
	}
}

// Any capitalized word counts as a reason unless it is listed here, so it does not matter how it reaches a condition.
func TestControllersSpellNoReasonThemselves(t *testing.T) {
	otherWords := []string{
		"ClusterRole", "CustomResourceDefinition", "DataVolume", "Namespace", "PodDisruptionBudget", "RoleBinding", "Secret", "VirtualMachine", // kinds
		"AdoptMember", "AdoptionFailed", "DeletionFailed", "Member", "Orphaned", "OutOfScope", "Preflight", "RecreateDisk", "RestartHungMember", "SuspiciousPassword", // reasons of Events
		"Completed", "Error", // reasons of a DataVolume's conditions
		"Off", "Warn", // reset protections
		"CERTIFICATE", // a PEM type
	}
	for path, file := range parseSources(t, token.NewFileSet(), "../*/*.go") {
		if !choosesReasons(t, path) {
			continue
		}
		ast.Inspect(file, func(node ast.Node) bool {
			if spec, ok := node.(*ast.ValueSpec); ok && spec.Type != nil {
				return !slices.Contains([]string{"verb", "Status"}, types.ExprString(spec.Type)) // enums that are no reasons
			}
			if literal, ok := node.(*ast.BasicLit); ok && quotedWord.FindString(literal.Value) == literal.Value {
				require.Contains(t, otherWords, strings.Trim(literal.Value, "\"`"), "%s: use a constant of reason.go, or add the word to otherWords", path)
			}
			return true
		})
	}
}

// choosesReasons reports whether the file handles conditions, or supplies reasons to a file that does.
func choosesReasons(t *testing.T, path string) bool {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	if strings.HasPrefix(path, "../v1alpha1/") {
		return false
	}
	return strings.Contains(string(text), "metav1.Condition") || strings.HasPrefix(path, "../vcp/") ||
		path == "../preflight/result.go" || path == "../quorum/group.go"
}

func TestEveryPhaseAndStepThatBecomesAReasonIsDeclared(t *testing.T) {
	d := readDeclarations(t)
	for name, c := range map[string]struct {
		condition, prefix, enum string
		never                   []string
	}{
		"phase of a degraded member": {Degraded, "Member", "MemberPhase", []string{"Healthy", "Installing", "Leaving"}},
		"step of the active node":    {ConditionHeld, "", "HostStep", []string{"Queued", "Done", "Failed"}},
		"phase of a maintenance":     {ConditionComplete, "", "MaintenancePhase", nil},
	} {
		require.NotEmpty(t, d.enums[c.enum], name)
		for _, value := range d.enums[c.enum] {
			if !slices.Contains(c.never, value) {
				require.Contains(t, d.reasons()[c.condition], c.prefix+value, name)
			}
		}
	}
}
