package cmdutil

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"slices"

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
)

var formats = []Format{Text, JSON, YAML}

func (f *Format) String() string { return string(*f) }

// Type implements pflag.Value.
func (*Format) Type() string { return "string" }

// Set implements pflag.Value.
func (f *Format) Set(text string) error {
	if !slices.Contains(formats, Format(text)) {
		return errors.New("must be text, json or yaml")
	}
	*f = Format(text)
	return nil
}

// AddOutputFlag adds -o, with the default [Text].
func AddOutputFlag(cmd *cobra.Command, f *Format) {
	*f = Text
	cmd.Flags().VarP(f, "output", "o", "output `FORMAT`: text, json or yaml")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(text.Strings(formats), cobra.ShellCompDirectiveNoFileComp)) // the flag exists
}

// Write writes value as JSON or YAML, or calls writeText. A value with a WriteJSON method encodes itself.
func (f Format) Write(w io.Writer, value any, writeText func(io.Writer) error) error {
	if f == Text {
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

// WriteReport writes a report. It returns [Findings] if a check has failed or, with strict, has not passed.
func (f Format) WriteReport(w io.Writer, report preflight.Report, strict bool) error {
	findings := len(report.With(preflight.Failed))
	if strict {
		findings += len(report.With(preflight.Warning, preflight.NotChecked))
	}
	if err := f.Write(w, report, report.WriteText); err != nil {
		return err
	}
	return Findings(findings)
}
