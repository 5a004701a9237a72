package redfish

import (
	"net/http"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

const (
	rootURI     = "/redfish/v1"
	systemsURI  = rootURI + "/Systems"
	managersURI = rootURI + "/Managers"
	chassisURI  = rootURI + "/Chassis"

	metadataURI = rootURI + "/$metadata"
	odataURI    = rootURI + "/odata"

	sessionServiceURI = rootURI + "/SessionService"
	sessionsURI       = sessionServiceURI + "/Sessions"

	accountServiceURI = rootURI + "/AccountService"
	accountsURI       = accountServiceURI + "/Accounts"
	rolesURI          = accountServiceURI + "/Roles"
	privilegeMapURI   = accountServiceURI + "/PrivilegeMap"

	certificateServiceURI   = rootURI + "/CertificateService"
	certificateLocationsURI = certificateServiceURI + "/CertificateLocations"

	updateServiceURI     = rootURI + "/UpdateService"
	firmwareInventoryURI = updateServiceURI + "/FirmwareInventory"
	softwareInventoryURI = updateServiceURI + "/SoftwareInventory"

	taskServiceURI  = rootURI + "/TaskService"
	tasksURI        = taskServiceURI + "/Tasks"
	taskMonitorsURI = taskServiceURI + "/TaskMonitors"
)

// rewritePath changes the path that is served and logged.
func (req *request) rewritePath(path string) {
	req.r = req.r.WithContext(req.r.Context())
	target := *req.r.URL
	target.Path, target.RawPath = path, ""
	req.r.URL = &target
}

// normalizePath serves the request at its clean path. It does not redirect, because clients do not follow redirects on
// POST.
func (req *request) normalizePath() {
	if path := cleanPath(req.r.URL.Path); path != req.r.URL.Path {
		req.rewritePath(path)
	}
}

// cleanPath drops repeated and trailing slashes, and allocates only for repeated ones. Unlike path.Clean it keeps "..",
// which could lead past a proxy's path rules.
func cleanPath(path string) string {
	for strings.Contains(path, "//") {
		path = strings.ReplaceAll(path, "//", "/")
	}
	if len(path) > 1 {
		return strings.TrimSuffix(path, "/")
	}
	return path
}

// Addressed returns the VM ID in the request's URI, or "". The VM need not exist.
func Addressed(r *http.Request) string {
	path := cleanPath(r.URL.Path)
	for _, collection := range []string{systemsURI, managersURI, chassisURI} {
		if rest, ok := strings.CutPrefix(path, collection+"/"); ok {
			id, _, _ := strings.Cut(rest, "/")
			return id
		}
	}
	return ""
}

// resolveAlias rewrites the legacy Chassis/{chassis}/Systems/{name} URIs to canonical ones.
func (req *request) resolveAlias() error {
	rest, ok := strings.CutPrefix(req.r.URL.Path, chassisURI+"/")
	if !ok {
		return nil
	}
	chassis, rest, ok := strings.Cut(rest, "/Systems/")
	if !ok || strings.Contains(chassis, "/") {
		return nil
	}
	name, rest, deeper := strings.Cut(rest, "/")
	id, err := req.service.Backend.Resolve(req.principal, auth.ChassisName(chassis), name)
	if err != nil {
		return err
	}
	path := systemURI(id)
	if deeper {
		path += "/" + rest
	}
	req.rewritePath(path)
	return nil
}
