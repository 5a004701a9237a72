package cmdutil

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Format is the value of --output.
type Format string

// The output formats.
const (
	Text Format = "text"
	JSON Format = "json"
	YAML Format = "yaml"
	// Wide is Text with more columns.
	Wide Format = "wide"
	// Name is one TYPE/NAME per line, and nothing else.
	Name Format = "name"
)

// formatFlag accepts the formats that its command has.
type formatFlag struct {
	value   *Format
	allowed []Format
}

func (f formatFlag) String() string { return string(*f.value) }
func (formatFlag) Type() string     { return "string" }

func (f formatFlag) Set(text string) error {
	if !slices.Contains(f.allowed, Format(text)) {
		return errors.New("must be " + f.choices())
	}
	*f.value = Format(text)
	return nil
}

func (f formatFlag) choices() string {
	names := text.Strings(f.allowed)
	last := len(names) - 1
	return strings.Join(names[:last], ", ") + " or " + names[last]
}

// AddOutputFlag adds -o, with the default [Text]. A command that lists objects passes [Wide] and [Name] as more.
func AddOutputFlag(cmd *cobra.Command, f *Format, more ...Format) {
	*f = Text
	flag := formatFlag{value: f, allowed: slices.Concat([]Format{Text}, more, []Format{JSON, YAML})}
	cmd.Flags().VarP(flag, "output", "o", "Print the result in this `FORMAT`: "+flag.choices()+".")
	CompleteValues(cmd, "output", text.Strings(flag.allowed)...)
}

// Write writes value as JSON or YAML, or calls writeText for the other formats. A value with a WriteJSON method
// encodes itself.
func (f Format) Write(w io.Writer, value any, writeText func(io.Writer) error) error {
	if f != JSON && f != YAML {
		return writeText(w)
	}
	var buffer bytes.Buffer
	err := writeJSON(&buffer, value)
	text := buffer.Bytes()
	if err == nil && f == YAML {
		text, err = yaml.JSONToYAML(text)
	}
	if err == nil {
		_, err = w.Write(text)
	}
	return err
}

func writeJSON(w io.Writer, value any) error {
	if v, ok := value.(interface{ WriteJSON(io.Writer) error }); ok {
		return v.WriteJSON(w)
	}
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	return encoder.Encode(value)
}

// ReportFindings returns [Findings] if a check has failed or, with strict, has not passed.
func ReportFindings(report preflight.Report, strict bool) error {
	findings := len(report.With(preflight.Failed))
	if strict {
		findings += len(report.With(preflight.Warning, preflight.NotChecked))
	}
	return Findings(findings)
}
