package importer

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
)

// Environment variables that describe a job. The server and the importer may be of different releases, so a new variable
// must be optional, and the importer ignores those that it does not know.
const (
	EnvURL     = "IMPORT_URL"
	EnvSources = "IMPORT_SOURCES" // an imagesource.Policy as JSON
	EnvLimit   = "IMPORT_LIMIT"   // bytes
	// EnvSize and EnvMustBoot are optional.
	EnvSize     = "IMPORT_SIZE"      // bytes
	EnvMustBoot = "IMPORT_MUST_BOOT" // "true" or "false"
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
	// Size is what the server has measured, in bytes, or 0. An image of another size fails the import.
	Size int64
	// MustBoot is true if the request has promised to boot the image, so that only a bootable ISO will do.
	MustBoot bool
}

// Environment returns the job as environment variables, without the credentials.
func (j *Job) Environment() (map[string]string, error) {
	sources, err := json.Marshal(j.Sources)
	if err != nil {
		return nil, fmt.Errorf("failed to encode the source policy: %w", err)
	}
	return map[string]string{
		EnvURL: j.URL, EnvSources: string(sources), EnvLimit: strconv.FormatInt(j.Limit, 10),
		EnvSize: strconv.FormatInt(j.Size, 10), EnvMustBoot: strconv.FormatBool(j.MustBoot),
	}, nil
}

// FromEnvironment reads a job.
func FromEnvironment(lookup func(name string) (string, bool)) (*Job, error) {
	getenv := func(name string) string { value, _ := lookup(name); return value }
	j := &Job{URL: getenv(EnvURL), UserName: getenv(EnvUserName), Password: getenv(EnvPassword), MustBoot: getenv(EnvMustBoot) == "true"}
	if err := json.Unmarshal([]byte(getenv(EnvSources)), &j.Sources); err != nil {
		return nil, fmt.Errorf("%s: %w", EnvSources, err)
	}
	var err error
	if j.Limit, err = strconv.ParseInt(getenv(EnvLimit), 10, 64); err != nil || j.Limit <= 0 {
		return nil, fmt.Errorf("%s must be a positive number of bytes", EnvLimit)
	}
	if j.Size, err = strconv.ParseInt(cmp.Or(getenv(EnvSize), "0"), 10, 64); err != nil || j.Size < 0 {
		return nil, fmt.Errorf("%s must be a number of bytes", EnvSize)
	}
	return j, nil
}
