package sim

import (
	"encoding/json"
	"errors"
	"mime"
	"net/http"
	"slices"
	"strings"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// patchAttempts limits the retries of a patch without a resourceVersion that races with other writers.
const patchAttempts = 5

func (a *api) patch(w http.ResponseWriter, q *request) error {
	kind, _, err := mime.ParseMediaType(q.http.Header.Get("Content-Type"))
	switch apply := string(types.ApplyYAMLPatchType); {
	case kind == apply: // server-side apply is not simulated
		return unsupportedMedia(patchTypes(q.typ)...)
	case err != nil || !slices.Contains(patchTypes(q.typ), kind):
		return unsupportedMedia(append(patchTypes(q.typ), apply)...)
	}
	body, err := readJSON(q)
	if err != nil {
		return err
	}
	var o *store.Object
	for range patchAttempts {
		o, err = a.patchOnce(w, q, types.PatchType(kind), body)
		if !isWriteRace(err) {
			break
		}
	}
	if err != nil {
		return err
	}
	return a.writeObject(w, q, http.StatusOK, o)
}

func patchTypes(t *resource.Type) []string {
	if t.Strategic {
		return []string{string(types.JSONPatchType), string(types.MergePatchType), string(types.StrategicMergePatchType)}
	}
	return []string{string(types.JSONPatchType), string(types.MergePatchType)}
}

// writeRaceError marks a conflict that the server retries because the client sent no resourceVersion.
type writeRaceError struct{ error }

func (e writeRaceError) Unwrap() error { return e.error }

func isWriteRace(err error) bool {
	var race writeRaceError
	return errors.As(err, &race)
}

func (a *api) patchOnce(w http.ResponseWriter, q *request, kind types.PatchType, body []byte) (*store.Object, error) {
	base, err := a.store.Get(q.typ, q.key())
	if err != nil {
		return nil, err
	}
	b, err := applyPatch(q.typ, kind, base.JSON, body)
	if err != nil {
		return nil, err
	}
	d, err := a.parseDraft(w, q, b)
	if err != nil {
		return nil, err
	}
	if err := checkNameMatchesURL(q, d); err != nil {
		return nil, err
	}
	versioned := d.Meta.ResourceVersion != base.Meta.ResourceVersion
	o, err := a.replace(q, base, d)
	if apierrors.IsConflict(err) && !versioned {
		return nil, writeRaceError{err}
	}
	return o, err
}

// applyPatch patches doc. Like the API server, it rejects a JSON patch that does not apply, including a failed test,
// with a 422 that names neither the operation nor the reason.
func applyPatch(t *resource.Type, kind types.PatchType, doc, body []byte) ([]byte, error) {
	switch {
	case kind == types.JSONPatchType:
		p, err := jsonpatch.DecodePatch(body)
		if err != nil {
			return nil, patchDecodeError(err)
		}
		b, err := p.Apply(doc)
		if err != nil {
			return nil, apierrors.NewGenericServerResponse(http.StatusUnprocessableEntity, "", noResource, "", err.Error(), 0, false)
		}
		return b, nil
	case kind == types.MergePatchType:
		var patch any
		if err := json.Unmarshal(body, &patch); err != nil {
			return nil, patchDecodeError(err)
		}
		b, err := jsonpatch.MergePatch(doc, body)
		if err != nil {
			return nil, apierrors.NewBadRequest(err.Error())
		}
		return b, nil
	default: // strategic merge patch, for built-in kinds only
		typed, err := scheme.Scheme.New(t.GVK())
		if err != nil {
			return nil, err
		}
		b, err := strategicpatch.StrategicMergePatch(doc, body, typed)
		if err != nil {
			return nil, apierrors.NewBadRequest(err.Error())
		}
		return b, nil
	}
}

func patchDecodeError(err error) error {
	text := strings.ReplaceAll(err.Error(), "type jsonpatch.Patch", "type []handlers.jsonPatchOp") // the API server's type name
	return apierrors.NewBadRequest("error decoding patch: " + text)
}
