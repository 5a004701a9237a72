package contract

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// patchRejected is the response to any JSON patch that cannot be applied.
const patchRejected = "422 Invalid: the server rejected our request due to an error in our request"

const unsupportedPatch = "415 UnsupportedMediaType: the body of the request was in an unknown format - accepted media types include: " +
	"application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml"

// patchRow is a patch of a stopped VM.
type patchRow struct {
	contentType, sub string
	body             any
	want             string
}

var patchRows = map[string]patchRow{
	"JSON patch with a test that passes": {jsonPatch, "", []any{
		object{"op": "test", "path": "/spec/runStrategy", "value": "Halted"}, object{"op": "add", "path": "/metadata/labels", "value": object{"a": "b"}}}, "200"},
	"JSON patch with a test that fails":    {jsonPatch, "", []any{object{"op": "test", "path": "/spec/runStrategy", "value": "Always"}}, patchRejected},
	"JSON patch tests a missing path":      {jsonPatch, "", []any{object{"op": "test", "path": "/spec/none", "value": "Always"}}, patchRejected},
	"JSON patch with a test for null":      {jsonPatch, "", []any{object{"op": "test", "path": "/metadata/annotations/none", "value": nil}}, "200"},
	"JSON patch removes a missing path":    {jsonPatch, "", []any{object{"op": "remove", "path": "/metadata/labels/none"}}, patchRejected},
	"JSON patch adds below a missing path": {jsonPatch, "", []any{object{"op": "add", "path": "/metadata/none/x", "value": "y"}}, patchRejected},
	"JSON patch with an unknown operation": {jsonPatch, "", []any{object{"op": "invent", "path": "/metadata/labels"}}, patchRejected},
	"JSON patch with a failing test changes nothing": {jsonPatch, "", []any{
		object{"op": "add", "path": "/metadata/labels", "value": object{"a": "b"}}, object{"op": "test", "path": "/spec/runStrategy", "value": "Always"}}, patchRejected},
	"JSON patch that is not a list":                 {jsonPatch, "", object{"op": "remove"}, "400 BadRequest: error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp"},
	"merge patch":                                   {mergePatch, "", object{"metadata": object{"labels": object{"a": "b"}}}, "200"},
	"merge patch with invalid JSON":                 {mergePatch, "", "{", "400 BadRequest: error decoding patch: unexpected end of JSON input"},
	"merge patch with an old resourceVersion":       {mergePatch, "", object{"metadata": object{"resourceVersion": "1"}}, versionConflict},
	"JSON patch with an old resourceVersion":        {jsonPatch, "", []any{object{"op": "replace", "path": "/metadata/resourceVersion", "value": "1"}}, versionConflict},
	"JSON patch that tests an old resourceVersion":  {jsonPatch, "", []any{object{"op": "test", "path": "/metadata/resourceVersion", "value": "1"}}, patchRejected},
	"merge patch of another UID":                    {mergePatch, "", object{"metadata": object{"uid": "11111111-2222-3333-4444-555555555555"}}, `422 Invalid: VirtualMachine.kubevirt.io "NAME" is invalid: metadata.uid: Invalid value: "11111111-2222-3333-4444-555555555555": field is immutable`},
	"merge patch of the name":                       {mergePatch, "", object{"metadata": object{"name": "other"}}, "400 BadRequest: the name of the object (other) does not match the name on the URL (NAME)"},
	"strategic merge patch is for built-in kinds":   {strategicPatch, "", object{"metadata": object{"labels": object{"a": "b"}}}, unsupportedPatch},
	"an unknown kind of patch":                      {"application/x-patch+json", "", object{}, unsupportedPatch},
	"status by the main resource is ignored":        {mergePatch, "", object{"status": object{"ready": true}}, "200"},
	"status by its subresource":                     {mergePatch, "/status", object{"status": object{"volumeSnapshotStatuses": []any{object{"name": "root", "enabled": true}}}}, "200"},
	"JSON patch of status that tests":               {jsonPatch, "/status", []any{object{"op": "test", "path": "/status/printableStatus", "value": "Running"}}, patchRejected},
	"the spec by the status subresource is ignored": {mergePatch, "/status", object{"spec": object{"runStrategy": "Always"}}, "200"},
}

const versionConflict = "409 Conflict: virtualmachines.kubevirt.io: the object has been modified; please apply your changes to the latest version and try again"

func TestPatch(t *testing.T) {
	s := gatesOn(t)
	for name, row := range patchRows {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			o := s.newVM(vm, vmSpec{strategy: "Halted"})
			meta(o)["annotations"] = object{"contract.invalid/mine": "1"}
			s.create(s.path(vms, ""), o)
			s.waitSettled(vm)
			before := s.get(vms, vm)
			resp := s.patch(row.contentType, s.path(vms, vm)+row.sub, row.body)
			require.Equal(s, row.want, s.normalize(resp, vm))
			after := s.get(vms, vm)
			if resp.code != http.StatusOK {
				equalJSON(s, before, after)
			}
			require.Equal(s, "Halted", after.text("spec", "runStrategy"))
			require.NotEqual(s, "true", after.text("status", "ready"))
		})
	}
	s.row("missing VM", func(s *testNS) {
		resp := s.patch(mergePatch, s.path(vms, "none"), object{})
		require.Equal(s, `404 NotFound: virtualmachines.kubevirt.io "NAME" not found`, s.normalize(resp, "none"))
	})
	s.row("a start request by the status subresource", func(s *testNS) {
		s.createVM("requested", vmSpec{strategy: "Manual"})
		s.waitSettled("requested")
		request := []any{object{"op": "add", "path": "/status/stateChangeRequests", "value": []any{object{"action": "Start"}}}}
		require.Equal(s, "200", s.patch(jsonPatch, s.path(vms, "requested")+"/status", request).String())
		s.waitRunning("requested")
	})
	s.row("generation counts changes of the spec", func(s *testNS) {
		s.createVM("counted", vmSpec{strategy: "Halted"})
		require.Equal(s, "1", s.get(vms, "counted").text("metadata", "generation"))
		s.merge(vms, "counted", object{"metadata": object{"labels": object{"a": "b"}}})
		require.Equal(s, "1", s.get(vms, "counted").text("metadata", "generation"))
		s.merge(vms, "counted", object{"spec": object{"runStrategy": "Manual"}})
		require.Equal(s, "2", s.get(vms, "counted").text("metadata", "generation"))
	})
	s.row("a patch that changes nothing keeps the resourceVersion", func(s *testNS) {
		s.create(s.path(configMaps, ""), object{"metadata": object{"name": "same"}, "data": object{"a": "b"}})
		before := s.get(configMaps, "same")
		after := s.merge(configMaps, "same", object{"data": object{"a": "b"}})
		require.Equal(s, before.version(), after.version())
	})
	s.row("strategic merge patch of a built-in kind", func(s *testNS) {
		s.create(s.path(configMaps, ""), object{"metadata": object{"name": "strategic"}, "data": object{"a": "b"}})
		resp := s.patch(strategicPatch, s.path(configMaps, "strategic"), object{"data": object{"c": "d"}})
		require.Equal(s, "200", resp.String())
		require.JSONEq(s, `{"a":"b","c":"d"}`, resp.body.text("data"))
	})
	s.row("JSON patch of a built-in kind with a test that fails", func(s *testNS) {
		s.create(s.path(configMaps, ""), object{"metadata": object{"name": "tested"}, "data": object{"a": "b"}})
		resp := s.patch(jsonPatch, s.path(configMaps, "tested"), []any{object{"op": "test", "path": "/data/a", "value": "c"}})
		require.Equal(s, patchRejected, resp.String())
	})
	s.row("stringData of a Secret becomes data", func(s *testNS) {
		created := s.create(s.path(secrets, ""), object{"metadata": object{"name": "text"}, "stringData": object{"a": "b"}})
		require.JSONEq(s, `{"a":"Yg=="}`, created.text("data"))
		require.Equal(s, "Opaque", created.text("type"))
		require.Empty(s, created.text("stringData"))
		created = s.merge(secrets, "text", object{"stringData": object{"c": "d"}})
		require.JSONEq(s, `{"a":"Yg==","c":"ZA=="}`, created.text("data"))
	})
}

func TestUpdate(t *testing.T) {
	s := gatesOn(t)
	for name, row := range map[string]struct {
		change func(object)
		want   string
	}{
		"with the version that was read": {func(o object) {}, "200"},
		"with an old version":            {func(o object) { meta(o)["resourceVersion"] = "1" }, versionConflict},
		"without a version": {func(o object) { delete(meta(o), "resourceVersion") },
			`422 Invalid: virtualmachines.kubevirt.io "NAME" is invalid: metadata.resourceVersion: Invalid value: 0: must be specified for an update`},
		"with another UID": {func(o object) { meta(o)["uid"] = "11111111-2222-3333-4444-555555555555" },
			"409 Conflict: virtualmachines.kubevirt.io: StorageError: invalid object, Code: 4, Key: /registry/kubevirt.io/virtualmachines/NAMESPACE/r-with-another-uid, ResourceVersion: 0, " +
				"AdditionalErrorMsg: Precondition failed: UID in precondition: 11111111-2222-3333-4444-555555555555, UID in object meta: UID"},
		"with another name": {func(o object) { meta(o)["name"] = "other" },
			"400 BadRequest: the name of the object (other) does not match the name on the URL (NAME)"},
		"with another namespace": {func(o object) { meta(o)["namespace"] = "other" },
			"400 BadRequest: the namespace of the provided object does not match the namespace sent on the request"},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			s.createVM(vm, vmSpec{strategy: "Halted"})
			s.waitSettled(vm)
			o := s.get(vms, vm)
			row.change(o)
			require.Equal(s, row.want, maskUIDAndVersion(s.normalize(s.request(http.MethodPut, s.path(vms, vm), o), vm), s.vm(vm)))
		})
	}
	for name, row := range map[string]struct{ subresource, want string }{
		"of the VM ignores its status":   {"", "generation 2, hostname a, Stopped"},
		"of the status ignores the spec": {"/status", "generation 1, hostname , Paused"},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			s.createVM(vm, vmSpec{strategy: "Halted"})
			s.waitSettled(vm)
			o := s.get(vms, vm)
			o.at("spec", "template", "spec").(map[string]any)["hostname"] = "a"
			o.at("status").(map[string]any)["printableStatus"] = "Paused"
			resp := s.request(http.MethodPut, s.path(vms, vm)+row.subresource, o)
			got := fmt.Sprintf("generation %s, hostname %s, %s", resp.body.text("metadata", "generation"),
				resp.body.text("spec", "template", "spec", "hostname"), resp.body.text("status", "printableStatus"))
			require.Equal(s, row.want, got, resp)
		})
	}
	s.row("that changes nothing keeps the resourceVersion", func(s *testNS) {
		s.createVM("same", vmSpec{strategy: "Halted"})
		s.waitSettled("same")
		o := s.get(vms, "same")
		resp := s.request(http.MethodPut, s.path(vms, "same"), o)
		require.Equal(s, o.version(), resp.body.version(), resp)
	})
	s.row("of a built-in kind without a version", func(s *testNS) {
		s.create(s.path(configMaps, ""), object{"metadata": object{"name": "bold"}, "data": object{"a": "b"}})
		require.Equal(s, "200", s.request(http.MethodPut, s.path(configMaps, "bold"), object{"metadata": object{"name": "bold"}, "data": object{"a": "c"}}).String())
	})
	s.row("missing object", func(s *testNS) {
		require.Equal(s, `404 NotFound: secrets "NAME" not found`, s.normalize(s.request(http.MethodPut, s.path(secrets, "none"), object{"metadata": object{"name": "none"}}), "none"))
	})
	s.row("two writers, one wins", func(s *testNS) {
		created := s.create(s.path(leases, ""), object{"metadata": object{"name": "leader"}, "spec": object{"holderIdentity": "a"}})
		created["spec"] = object{"holderIdentity": "b"}
		require.Equal(s, "200", s.request(http.MethodPut, s.path(leases, "leader"), created).String())
		created["spec"] = object{"holderIdentity": "c"}
		require.Equal(s, `409 Conflict: leases.coordination.k8s.io: the object has been modified; please apply your changes to the latest version and try again`,
			s.normalize(s.request(http.MethodPut, s.path(leases, "leader"), created), "leader"))
	})
}

func meta(o object) map[string]any { return o["metadata"].(map[string]any) }

func TestCreate(t *testing.T) {
	s := gatesOn(t)
	secret := func(metadata object) object { return object{"metadata": metadata} }
	for name, row := range map[string]struct {
		path func(s *testNS) string
		body any
		want string
	}{
		"a name":           {secretsPath, secret(object{"name": "first"}), "201"},
		"a generated name": {secretsPath, secret(object{"generateName": "first-"}), "201"},
		"no name":          {secretsPath, secret(object{}), `422 Invalid: Secret "" is invalid: metadata.name: Required value: name or generateName is required`},
		"an invalid name": {secretsPath, secret(object{"name": "A_b"}), `422 Invalid: Secret "A_b" is invalid: metadata.name: Invalid value: "A_b": a lowercase RFC 1123 subdomain must consist of ` +
			`lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is ` +
			`'[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')`},
		"a version": {secretsPath, secret(object{"name": "versioned", "resourceVersion": "5"}), "500 : resourceVersion should not be set on objects to be created"},
		"another namespace": {secretsPath, secret(object{"name": "elsewhere", "namespace": "other"}),
			"400 BadRequest: the namespace of the provided object does not match the namespace sent on the request"},
		"another kind": {secretsPath, object{"kind": "ConfigMap", "apiVersion": "v1", "metadata": object{"name": "x"}},
			`400 BadRequest: ConfigMap in version "v1" cannot be handled as a Secret: converting (v1.ConfigMap) to (core.Secret): unknown conversion`},
		"invalid JSON": {secretsPath, "{",
			"400 BadRequest: the object provided is unrecognized (must be of type Secret): couldn't get version/kind; json parse error: unexpected end of JSON input ({)"},
		"missing namespace": {func(*testNS) string { return "/api/v1/namespaces/contract-none/secrets" }, secret(object{"name": "x"}),
			`404 NotFound: namespaces "contract-none" not found`},
		"unknown resource": {func(s *testNS) string { return "/api/v1/namespaces/" + s.name + "/inventions" }, secret(object{"name": "x"}),
			"404 NotFound: the server could not find the requested resource"},
	} {
		s.row(name, func(s *testNS) {
			require.Equal(s, row.want, s.normalize(s.request(http.MethodPost, row.path(s), row.body), "none"))
		})
	}
	s.row("the server chooses the name, the UID and the time", func(s *testNS) {
		created := s.create(s.path(secrets, ""), secret(object{"generateName": "chosen-", "uid": "mine"}))
		require.Regexp(s, `^chosen-.+`, created.name())
		require.NotContains(s, []string{"", "mine"}, created.uid())
		require.NotEmpty(s, created.text("metadata", "creationTimestamp"))
	})
	s.row("a name that is taken", func(s *testNS) {
		s.create(s.path(secrets, ""), secret(object{"name": "taken"}))
		require.Equal(s, `409 AlreadyExists: secrets "NAME" already exists`, s.normalize(s.request(http.MethodPost, s.path(secrets, ""), secret(object{"name": "taken"})), "taken"))
	})
	s.row("a VM name that is taken", func(s *testNS) {
		s.createVM("again", vmSpec{strategy: "Halted"})
		require.Equal(s, `409 AlreadyExists: virtualmachines.kubevirt.io "NAME" already exists`,
			s.normalize(s.request(http.MethodPost, s.path(vms, ""), s.newVM("again", vmSpec{strategy: "Halted"})), "again"))
	})
}

func secretsPath(s *testNS) string { return s.path(secrets, "") }

func TestDryRun(t *testing.T) {
	s := gatesOn(t)
	s.row("create is checked and not stored", func(s *testNS) {
		resp := s.request(http.MethodPost, s.path(vms, "")+"?dryRun=All", s.newVM("dry", vmSpec{strategy: "Halted"}))
		require.Equal(s, 201, resp.code, resp)
		require.NotEmpty(s, resp.body.uid())
		require.Nil(s, s.get(vms, "dry"))
	})
	s.row("patch is returned and not stored", func(s *testNS) {
		s.createVM("kept", vmSpec{strategy: "Halted"})
		s.waitSettled("kept")
		before := s.get(vms, "kept")
		resp := s.patch(mergePatch, s.path(vms, "kept")+"?dryRun=All", object{"spec": object{"runStrategy": "Always"}})
		require.Equal(s, "Always", resp.body.text("spec", "runStrategy"), resp)
		equalJSON(s, before, s.get(vms, "kept"))
	})
	s.row("delete has no effect", func(s *testNS) {
		s.createVM("spared", vmSpec{strategy: "Halted"})
		require.Equal(s, 200, s.request(http.MethodDelete, s.path(vms, "spared")+"?dryRun=All", nil).code)
		require.False(s, s.get(vms, "spared").isTerminating())
	})
	s.row("an unknown dryRun is rejected", func(s *testNS) {
		resp := s.request(http.MethodPost, s.path(secrets, "")+"?dryRun=Some", object{"metadata": object{"name": "x"}})
		require.Equal(s, `422 Invalid: CreateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["Some"]: supported values: "All"`, s.normalize(resp, "x"))
	})
}

func TestRebootPolicyByDryRunGatesOn(t *testing.T) {
	s := gatesOn(t)
	s.row("the field is kept", func(s *testNS) {
		s.createVM("vm", vmSpec{strategy: "Halted"})
		resp := s.patch(jsonPatch, s.path(vms, "vm")+"?dryRun=All", []any{object{"op": "add", "path": "/spec/template/spec/domain/rebootPolicy", "value": "Terminate"}})
		require.Equal(s, "Terminate", resp.body.text("spec", "template", "spec", "domain", "rebootPolicy"), resp)
		require.Empty(s, s.get(vms, "vm").text("spec", "template", "spec", "domain", "rebootPolicy"))
	})
}

func TestRebootPolicyByDryRunGatesOff(t *testing.T) {
	s := gatesOff(t)
	s.row("the field is rejected", func(s *testNS) {
		s.createVM("vm", vmSpec{strategy: "Halted"})
		resp := s.patch(jsonPatch, s.path(vms, "vm")+"?dryRun=All", []any{object{"op": "add", "path": "/spec/template/spec/domain/rebootPolicy", "value": "Terminate"}})
		require.Equal(s, denied+"RebootPolicy is specified but the RebootPolicy feature gate is not enabled", s.normalize(resp, "vm"))
	})
}

func TestPruning(t *testing.T) {
	s := gatesOn(t)
	withUnknownFields := func(name string) object {
		return s.newVM(name, vmSpec{strategy: "Halted", edit: func(spec object) {
			spec["novelty"] = true
			spec.at("template", "spec", "domain").(map[string]any)["novelty"] = true
		}})
	}
	for name, row := range map[string]struct {
		query    string
		want     string
		warnings []string
	}{
		"unknown fields are dropped with a warning": {"", "201", []string{`299 - "unknown field \"spec.novelty\""`, `299 - "unknown field \"spec.template.spec.domain.novelty\""`}},
		"unknown fields are dropped":                {"?fieldValidation=Ignore", "201", nil},
		"unknown fields with Warn":                  {"?fieldValidation=Warn", "201", []string{`299 - "unknown field \"spec.novelty\""`, `299 - "unknown field \"spec.template.spec.domain.novelty\""`}},
		"unknown fields are rejected":               {"?fieldValidation=Strict", `400 BadRequest: VirtualMachine in version "v1" cannot be handled as a VirtualMachine: strict decoding error: unknown field "spec.novelty", unknown field "spec.template.spec.domain.novelty"`, nil},
		"unknown kind of validation":                {"?fieldValidation=Odd", `422 Invalid: CreateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "Odd": supported values: "", "Ignore", "Strict", "Warn"`, nil},
	} {
		s.row(name, func(s *testNS) {
			vm := rowName(name)
			resp := s.request(http.MethodPost, s.path(vms, "")+row.query, withUnknownFields(vm))
			require.Equal(s, row.want, s.normalize(resp, vm))
			require.Equal(s, row.warnings, resp.warnings)
			if stored := s.get(vms, vm); stored != nil {
				require.Empty(s, stored.text("spec", "novelty")+stored.text("spec", "template", "spec", "domain", "novelty"))
			}
		})
	}
	s.row("unknown fields of a built-in kind are dropped with a warning", func(s *testNS) {
		resp := s.request(http.MethodPost, s.path(secrets, ""), object{"metadata": object{"name": "odd"}, "novelty": 1})
		require.Equal(s, "201", resp.String())
		require.Equal(s, []string{`299 - "unknown field \"novelty\""`}, resp.warnings)
		require.Empty(s, resp.body.text("novelty"))
	})
	s.row("unknown fields of a merge patch are dropped", func(s *testNS) {
		s.createVM("pruned", vmSpec{strategy: "Halted"})
		for _, query := range []string{"", "?fieldValidation=Ignore"} {
			resp := s.patch(mergePatch, s.path(vms, "pruned")+query, object{"spec": object{"novelty": true}})
			require.Equal(s, "200", resp.String())
			require.Empty(s, resp.body.text("spec", "novelty"))
		}
	})
	s.row("unknown fields of a merge patch are rejected", func(s *testNS) {
		s.createVM("strict", vmSpec{strategy: "Halted"})
		resp := s.patch(mergePatch, s.path(vms, "strict")+"?fieldValidation=Strict", object{"spec": object{"novelty": true}})
		require.Regexp(s, `^422 Invalid:  "" is invalid: patch: Invalid value: ".*": strict decoding error: unknown field "spec.novelty"$`, resp.String())
	})
	s.row("unknown fields of a DataVolume are dropped", func(s *testNS) {
		resp := s.request(http.MethodPost, s.path(dataVolumes, ""), dataVolume{url: "http://127.0.0.1:1/", http: object{"novelty": "x"}}.object("odd"))
		require.Equal(s, "201", resp.String())
		require.Empty(s, resp.body.text("spec", "source", "http", "novelty"))
	})
	s.row("spec.running causes a warning", func(s *testNS) {
		resp := s.request(http.MethodPost, s.path(vms, ""), s.newVM("old", vmSpec{edit: func(spec object) { delete(spec, "runStrategy"); spec["running"] = false }}))
		require.Equal(s, "201", resp.String())
		require.Equal(s, []string{`299 - "spec.running is deprecated, please use spec.runStrategy instead."`}, resp.warnings)
	})
}

func TestDelete(t *testing.T) {
	s := gatesOn(t)
	for name, row := range map[string]struct {
		options func(o object) any
		want    string
	}{
		"no preconditions":          {func(object) any { return nil }, "200"},
		"the right UID and version": {func(o object) any { return preconditions(o.uid(), o.version()) }, "200"},
		"another UID": {func(object) any { return preconditions("11111111-2222-3333-4444-555555555555", "") },
			`409 Conflict: ConfigMap: the UID in the precondition (11111111-2222-3333-4444-555555555555) does not match the UID in record (UID). The object might have been deleted and then recreated`},
		"another version": {func(object) any { return preconditions("", "1") },
			`409 Conflict: ConfigMap: the ResourceVersion in the precondition (1) does not match the ResourceVersion in record (VERSION). The object might have been modified`},
	} {
		s.row(name, func(s *testNS) {
			cm := rowName(name)
			created := s.create(s.path(configMaps, ""), object{"metadata": object{"name": cm}})
			resp := s.remove(configMaps, cm, row.options(created))
			require.Equal(s, row.want, maskUIDAndVersion(s.normalize(resp, cm), created))
			require.Equal(s, row.want != "200", s.get(configMaps, cm) != nil)
		})
	}
	s.row("another UID of a VM", func(s *testNS) {
		s.createVM("kept", vmSpec{strategy: "Halted"})
		created := s.get(vms, "kept")
		resp := s.remove(vms, "kept", preconditions("11111111-2222-3333-4444-555555555555", ""))
		require.Equal(s, "409 Conflict: VirtualMachine.kubevirt.io: the UID in the precondition (11111111-2222-3333-4444-555555555555) does not match the UID in record (UID). "+
			"The object might have been deleted and then recreated", maskUIDAndVersion(s.normalize(resp, "kept"), created))
	})
	s.row("missing object", func(s *testNS) {
		require.Equal(s, `404 NotFound: virtualmachines.kubevirt.io "NAME" not found`, s.normalize(s.remove(vms, "none", nil), "none"))
	})
	s.row("a collection by its labels", func(s *testNS) {
		for i := range 3 {
			s.create(s.path(secrets, ""), object{"metadata": object{"name": fmt.Sprintf("many-%d", i), "labels": object{"group": fmt.Sprint(i % 2)}}})
		}
		require.Equal(s, 200, s.request(http.MethodDelete, s.path(secrets, "")+"?labelSelector=group%3D0", nil).code)
		remaining := s.request(http.MethodGet, s.path(secrets, "")+"?labelSelector=group", nil).body.list("items")
		require.Len(s, remaining, 1)
		require.Equal(s, "many-1", remaining[0].name())
	})
	s.row("a collection by a name, with its dependents", func(s *testNS) {
		owner := s.create(s.path(configMaps, ""), object{"metadata": object{"name": "selected"}})
		s.create(s.path(configMaps, ""), object{"metadata": object{"name": "other"}})
		reference := object{"apiVersion": "v1", "kind": "ConfigMap", "name": owner.name(), "uid": owner.uid()}
		s.create(s.path(secrets, ""), object{"metadata": object{"name": "selected", "ownerReferences": []any{reference}}})
		require.Equal(s, 200, s.request(http.MethodDelete, s.path(configMaps, "")+"?"+byName("selected").Encode(), nil).code)
		s.waitDeleted("selected", configMaps, secrets)
		require.NotNil(s, s.get(configMaps, "other"))
	})
}

func preconditions(uid, version string) object {
	p := object{}
	if uid != "" {
		p["uid"] = uid
	}
	if version != "" {
		p["resourceVersion"] = version
	}
	return object{"preconditions": p}
}

// maskUIDAndVersion replaces the values that differ between runs with placeholders.
func maskUIDAndVersion(text string, o object) string {
	return strings.NewReplacer(o.uid(), "UID", "("+o.version()+")", "(VERSION)").Replace(text)
}
