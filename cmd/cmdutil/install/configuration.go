package install

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
)

const configPathVariable = "CONFIG_PATH"

// FindConfiguration reads the file that the flag or the environment names, or else the first default one that exists.
func (w *Workload) FindConfiguration(ctx context.Context, env map[string]string) (File, error) {
	if name := cmp.Or(w.Flag("config"), env[configPathVariable]); name != "" {
		return w.ReadFile(ctx, name)
	}
	missing, missingErr := File{}, ErrNotMounted
	for _, name := range config.DefaultPaths() {
		switch f, err := w.ReadFile(ctx, name); {
		case errors.Is(err, ErrNotMounted):
		case err != nil || f.Content != nil:
			return f, err
		default:
			missing, missingErr = f, nil
		}
	}
	return missing, missingErr
}

// ConfigSource parses a configuration as a server with these variables does.
func ConfigSource(env map[string]string) config.Source {
	return config.Source{Env: func(name string) (string, bool) {
		value, set := env[name]
		return value, set
	}}
}

// ReadConfiguration returns the server's configuration. Its errors quote nothing of it.
func (w *Workload) ReadConfiguration(ctx context.Context) (*config.Config, error) {
	env, err := w.ReadEnvironment(ctx)
	if err != nil {
		return nil, err
	}
	f, err := w.FindConfiguration(ctx, env)
	if err != nil {
		return nil, err
	}
	c, _, err := ConfigSource(env).Parse(f.Content)
	if err != nil {
		return nil, fmt.Errorf("%s is no valid configuration", f)
	}
	return c, nil
}
