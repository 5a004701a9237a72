package config

import "slices"

// Parse is [Load] for a file's content. It ignores Path, and its error is [Problems].
func (s Source) Parse(content []byte) (*Config, Problems, error) { return s.parse(content) }

// DefaultPaths returns the paths that [FindFile] tries, in order.
func DefaultPaths() []string { return slices.Clone(defaultPaths) }
