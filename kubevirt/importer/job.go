package importer

import (
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
)

// Environment variables that describe a job.
const (
	EnvURL     = "IMPORT_URL"
	EnvSources = "IMPORT_SOURCES" // an imagesource.Policy as JSON
	EnvLimit   = "IMPORT_LIMIT"   // bytes
	// EnvUserName and EnvPassword are for the source; they come from a Secret.
	EnvUserName = "IMPORT_USERNAME"
	EnvPassword = "IMPORT_PASSWORD"
)

// Job is one import. The certificate of its source is not verified.
type Job struct {
	URL                string
	UserName, Password string // optional
	// Sources is the policy for the URL and its redirects.
	Sources imagesource.Policy
	// Limit is the capacity of the volume in bytes. It must be positive.
	Limit int64
}

// Environment returns the job as environment variables, without the credentials.
func (j *Job) Environment() (map[string]string, error) {
	sources, err := json.Marshal(j.Sources)
	if err != nil {
		return nil, fmt.Errorf("failed to encode the source policy: %w", err)
	}
	return map[string]string{EnvURL: j.URL, EnvSources: string(sources), EnvLimit: strconv.FormatInt(j.Limit, 10)}, nil
}

// FromEnvironment reads a job.
func FromEnvironment(lookup func(name string) (string, bool)) (*Job, error) {
	getenv := func(name string) string { value, _ := lookup(name); return value }
	j := &Job{URL: getenv(EnvURL), UserName: getenv(EnvUserName), Password: getenv(EnvPassword)}
	if err := json.Unmarshal([]byte(getenv(EnvSources)), &j.Sources); err != nil {
		return nil, fmt.Errorf("%s: %w", EnvSources, err)
	}
	var err error
	if j.Limit, err = strconv.ParseInt(getenv(EnvLimit), 10, 64); err != nil || j.Limit <= 0 {
		return nil, fmt.Errorf("%s must be a positive number of bytes", EnvLimit)
	}
	return j, nil
}
