package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"
)

const chartDir = "manifests/chart"

func (r release) chartFile() string { return product + "-" + r.version + ".tgz" }

func (r release) packageChart(ctx context.Context) ([]byte, error) {
	dir := filepath.Join(r.tempDir, "chart")
	if err := os.CopyFS(dir, os.DirFS(chartDir)); err != nil {
		return nil, err
	}
	if r.repository != "" {
		if err := setRepository(filepath.Join(dir, "values.yaml"), r.repository); err != nil {
			return nil, err
		}
	}
	env := []string{fmt.Sprint("SOURCE_DATE_EPOCH=", r.time.Unix())}
	if _, err := output(ctx, env, r.helmCommand, "package", dir,
		"--version", r.version, "--app-version", r.version, "--destination", r.tempDir); err != nil {
		return nil, err
	}
	return os.ReadFile(filepath.Join(r.tempDir, r.chartFile()))
}

// setRepository sets image.repository in a values file. It replaces only that line, because `helm show values` prints
// the file with its comments and blank lines.
func setRepository(path, repository string) error {
	text, err := os.ReadFile(path) //nolint:gosec // in our temporary directory
	if err != nil {
		return err
	}
	var values struct {
		Image struct{ Repository yaml.Node }
	}
	if err := yaml.Unmarshal(text, &values); err != nil {
		return fmt.Errorf("values.yaml: %w", err)
	}
	node, lines := values.Image.Repository, strings.Split(string(text), "\n")
	if node.IsZero() {
		return errors.New("values.yaml has no image.repository")
	}
	lines[node.Line-1] = fmt.Sprintf("%s%q %s", lines[node.Line-1][:node.Column-1], repository, node.LineComment)
	lines[node.Line-1] = strings.TrimRight(lines[node.Line-1], " ")
	return os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o600) //nolint:gosec // in our temporary directory
}
