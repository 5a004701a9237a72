package lab

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// state is a lab's state directory.
type state string

func (s state) pki(name string) string { return filepath.Join(string(s), "pki", name) }
func (s state) logs() string           { return filepath.Join(string(s), "logs") }
func (s state) processes() string      { return filepath.Join(string(s), "processes") }
func (s state) log(name string) string { return filepath.Join(s.logs(), name+".log") }
func (s state) programRecord(name string) string {
	return filepath.Join(s.processes(), name+".program")
}
func (s state) manifests() string  { return filepath.Join(string(s), "manifests") }
func (s state) etcd() string       { return filepath.Join(string(s), "etcd") }
func (s state) options() string    { return filepath.Join(string(s), "lab.json") }
func (s state) kubeconfig() string { return filepath.Join(string(s), "kubeconfig") }

// Only a real lab has these: the layers of the node image, the product's binary, and kubectl.
func (s state) image() string { return filepath.Join(string(s), "image") }
func (s state) app() string   { return filepath.Join(string(s), "product") }
func (s state) tools() string { return filepath.Join(string(s), "kubectl") }

func openState(dir string) (state, error) {
	dir, err := filepath.Abs(dir)
	return state(dir), err
}

func (s state) createDirs() error {
	for _, d := range []string{filepath.Dir(s.pki("x")), s.logs(), s.processes(), s.manifests()} {
		if err := os.MkdirAll(d, 0o700); err != nil {
			return err
		}
	}
	return nil
}

// loadOptions returns the options of the lab that last used the directory, or nil.
func (s state) loadOptions() (*Options, error) {
	raw, err := os.ReadFile(s.options())
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	o := Options{KubeVirt: DefaultRelease} // older labs do not name it
	if err := json.Unmarshal(raw, &o); err != nil {
		return nil, fmt.Errorf("%s: %w", s.options(), err)
	}
	return &o, nil
}

// checkAvailable returns an error if a lab with these options cannot start in the directory.
func (s state) checkAvailable(o Options) error {
	running, err := s.readProcesses()
	if err != nil {
		return err
	}
	for _, p := range running {
		if p.isAlive() {
			return fmt.Errorf("a lab is already running in %s: %s has PID %d", s, p.Name, p.PID)
		}
	}
	saved, err := s.loadOptions()
	if saved != nil && (saved.isReal() || o.isReal()) {
		return fmt.Errorf("%s has the data of an earlier lab, and a real lab cannot be resumed; remove it with down --clean", s)
	}
	return err
}

func (s state) saveOptions(o Options) error {
	raw, err := json.MarshalIndent(o, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(s.options(), raw, 0o600)
}

// clean removes the extra paths and all state except the logs.
func (s state) clean(extra ...string) error {
	var errs []error
	for _, path := range append(extra, s.etcd(), filepath.Dir(s.pki("x")), s.manifests(), s.processes(), s.options(), s.kubeconfig(), s.secondKubeconfig()) {
		errs = append(errs, os.RemoveAll(path))
	}
	return errors.Join(errs...)
}
