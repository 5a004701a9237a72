package sim

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

var noResource schema.GroupResource

func (a *api) create(w http.ResponseWriter, q *request) error {
	d, err := a.readDraft(w, q)
	if err != nil {
		return err
	}
	if d.Meta.ResourceVersion != "" {
		return &apierrors.StatusError{ErrStatus: metav1.Status{Status: metav1.StatusFailure, Code: http.StatusInternalServerError,
			Message: "resourceVersion should not be set on objects to be created"}}
	}
	if err := a.prepareCreate(q, d); err != nil {
		return err
	}
	if err := a.virt.AdmitCreate(q.typ, d); err != nil {
		return err
	}
	o, err := a.store.Create(q.typ, d, store.Options{DryRun: q.dryRun()})
	if err != nil {
		return err
	}
	if q.typ == resource.Events && !q.dryRun() {
		a.virt.TrackEvent(store.Key{Namespace: o.Meta.Namespace, Name: o.Meta.Name})
	}
	return a.writeObject(w, q, http.StatusCreated, o)
}

func (a *api) prepareCreate(q *request, d *store.Draft) error {
	t := q.typ
	if q.name != "" {
		return apierrors.NewMethodNotSupported(t.GroupResource(), "create")
	}
	if !t.ClusterScoped {
		d.Meta.Namespace = q.namespace
	}
	d.Meta.UID = ""
	if err := checkName(t, &d.Meta); err != nil {
		return err
	}
	if t.Status {
		delete(d.Fields, "status")
	}
	setDefaults(t, d)
	return a.checkNamespace(q, d)
}

func checkName(t *resource.Type, m *metav1.ObjectMeta) error {
	namePath := field.NewPath("metadata", "name")
	name := m.Name
	if name == "" {
		name = strings.TrimSuffix(m.GenerateName, "-")
	}
	if name == "" {
		return invalid(t, "", field.Required(namePath, "name or generateName is required"))
	}
	if msgs := validation.IsDNS1123Subdomain(name); len(msgs) > 0 {
		return invalid(t, name, field.Invalid(namePath, name, strings.Join(msgs, ",")))
	}
	return nil
}

func (a *api) checkNamespace(q *request, d *store.Draft) error {
	if q.typ.ClusterScoped {
		return nil
	}
	ns, err := a.store.Get(resource.Namespaces, store.Key{Name: q.namespace})
	if err != nil {
		return err
	}
	if ns.Meta.DeletionTimestamp == nil {
		return nil
	}
	return apierrors.NewForbidden(q.typ.GroupResource(), d.Meta.Name,
		fmt.Errorf("unable to create new content in namespace %s because it is being terminated", q.namespace))
}

func setDefaults(t *resource.Type, d *store.Draft) {
	switch t {
	case resource.Namespaces:
		d.Fields["status"] = json.RawMessage(`{"phase":"Active"}`)
	case resource.Pods, resource.PersistentVolumeClaims:
		d.Fields["status"] = json.RawMessage(`{"phase":"Pending"}`)
	}
	setSecretType(t, d)
}

func setSecretType(t *resource.Type, d *store.Draft) {
	if _, ok := d.Fields["type"]; t == resource.Secrets && !ok {
		d.Fields["type"] = json.RawMessage(`"Opaque"`)
	}
}

func (a *api) readDraft(w http.ResponseWriter, q *request) (*store.Draft, error) {
	b, err := readJSON(q)
	if err != nil {
		return nil, err
	}
	return a.parseDraft(w, q, b)
}

func (a *api) parseDraft(w http.ResponseWriter, q *request, b []byte) (*store.Draft, error) {
	var kind metav1.TypeMeta
	if err := json.Unmarshal(b, &kind); err != nil {
		return nil, apierrors.NewBadRequest(fmt.Sprintf("the object provided is unrecognized (must be of type %s): couldn't get version/kind; json parse error: %v (%s)",
			q.typ.Kind, err, truncateBody(b)))
	}
	if (kind.APIVersion != "" && kind.APIVersion != q.typ.APIVersion()) || (kind.Kind != "" && kind.Kind != q.typ.Kind) {
		return nil, apierrors.NewBadRequest(fmt.Sprintf("%s in version %q cannot be handled as a %s%s", kind.Kind, kind.APIVersion, q.typ.Kind, unknownConversion(q, kind)))
	}
	var compact bytes.Buffer
	if err := json.Compact(&compact, b); err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	d, err := store.ParseDraft(compact.Bytes())
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	if ns := d.Meta.Namespace; ns != "" && ns != q.namespace {
		return nil, apierrors.NewBadRequest("the namespace of the provided object does not match the namespace sent on the request")
	}
	if err := mergeStringData(q.typ, d); err != nil {
		return nil, err
	}
	unknown, err := a.schemas.prune(q.typ, d)
	if err != nil {
		return nil, err
	}
	for _, text := range virt.Warnings(q.typ, d) {
		w.Header().Add("Warning", fmt.Sprintf(`299 - %q`, text))
	}
	return d, reportUnknownFields(w, q, b, unknown)
}

// unknownConversion returns the error suffix that the API server adds for built-in kinds.
func unknownConversion(q *request, kind metav1.TypeMeta) string {
	if !q.typ.Strategic {
		return ""
	}
	group, _, _ := strings.Cut(q.group, ".")
	if group == "" {
		group = "core"
	}
	return fmt.Sprintf(": converting (%s.%s) to (%s.%s): unknown conversion", path.Base(kind.APIVersion), kind.Kind, group, q.typ.Kind)
}

func truncateBody(b []byte) string {
	const length = 30
	if len(b) <= length {
		return string(b)
	}
	return string(b[:length]) + " ..."
}

// mergeStringData moves the write-only field of Secrets into data.
func mergeStringData(t *resource.Type, d *store.Draft) error {
	raw, ok := d.Fields["stringData"]
	if t != resource.Secrets || !ok {
		return nil
	}
	text, data := map[string]string{}, map[string][]byte{}
	if err := json.Unmarshal(raw, &text); err != nil {
		return apierrors.NewBadRequest(err.Error())
	}
	if old, ok := d.Fields["data"]; ok {
		if err := json.Unmarshal(old, &data); err != nil {
			return apierrors.NewBadRequest(err.Error())
		}
	}
	if data == nil { // it was null
		data = map[string][]byte{}
	}
	for k, v := range text {
		data[k] = []byte(v)
	}
	b, err := json.Marshal(data)
	if err != nil {
		return fmt.Errorf("failed to encode data: %w", err)
	}
	d.Fields["data"] = b
	delete(d.Fields, "stringData")
	return nil
}

func reportUnknownFields(w http.ResponseWriter, q *request, body []byte, unknown []string) error {
	if len(unknown) == 0 {
		return nil
	}
	texts := make([]string, len(unknown))
	for i, u := range unknown {
		texts[i] = fmt.Sprintf("unknown field %q", u)
	}
	switch q.query.Get("fieldValidation") {
	case metav1.FieldValidationStrict:
		text := "strict decoding error: " + strings.Join(texts, ", ")
		if q.verb == "patch" { // the API server names no object, and quotes the result of the patch
			return apierrors.NewInvalid(schema.GroupKind{}, "", field.ErrorList{field.Invalid(field.NewPath("patch"), string(body), text)})
		}
		return apierrors.NewBadRequest(fmt.Sprintf("%s in version %q cannot be handled as a %s: %s", q.typ.Kind, q.version, q.typ.Kind, text))
	case metav1.FieldValidationIgnore:
	default:
		for _, t := range texts {
			w.Header().Add("Warning", fmt.Sprintf(`299 - %q`, t))
		}
	}
	return nil
}

func (a *api) update(w http.ResponseWriter, q *request) error {
	if q.name == "" {
		return apierrors.NewMethodNotSupported(q.typ.GroupResource(), "update")
	}
	d, err := a.readDraft(w, q)
	if err != nil {
		return err
	}
	base, err := a.store.Get(q.typ, q.key())
	if err != nil {
		return err
	}
	if err := checkNameMatchesURL(q, d); err != nil {
		return err
	}
	if d.Meta.ResourceVersion == "" && !q.typ.Strategic {
		resource := schema.GroupKind{Group: q.group, Kind: q.resource} // in this one error the API server names the resource
		return apierrors.NewInvalid(resource, q.name, field.ErrorList{field.Invalid(field.NewPath("metadata", "resourceVersion"), 0, "must be specified for an update")})
	}
	o, err := a.replace(q, base, d)
	if err != nil {
		return err
	}
	return a.writeObject(w, q, http.StatusOK, o)
}

func checkNameMatchesURL(q *request, d *store.Draft) error {
	if d.Meta.Name != q.name {
		return apierrors.NewBadRequest(fmt.Sprintf("the name of the object (%s) does not match the name on the URL (%s)", d.Meta.Name, q.name))
	}
	return nil
}

// replace updates base, changing only the fields that the requested resource or subresource may change.
func (a *api) replace(q *request, base *store.Object, d *store.Draft) (*store.Object, error) {
	if err := store.CheckVersion(base, d.Meta.ResourceVersion); err != nil {
		return nil, err
	}
	if err := checkMetadataUpdate(q, base, d); err != nil {
		return nil, err
	}
	old := base.Draft()
	if q.subresource == "status" {
		d = copyStatus(d, old)
	} else {
		if q.typ.Status {
			setField(d, "status", old.Fields["status"])
		}
		if err := a.virt.AdmitUpdate(q.typ, d, base); err != nil {
			return nil, err
		}
	}
	return a.store.Update(base, d, store.Options{DryRun: q.dryRun()})
}

// checkMetadataUpdate rejects a changed UID, and new finalizers on a terminating object.
func checkMetadataUpdate(q *request, base *store.Object, d *store.Draft) error {
	uid := d.Meta.UID
	switch {
	case uid != "" && uid != base.Meta.UID && q.verb == "patch":
		return invalid(q.typ, q.name, field.Invalid(field.NewPath("metadata", "uid"), uid, "field is immutable"))
	case uid != "" && uid != base.Meta.UID:
		return apierrors.NewConflict(q.typ.GroupResource(), q.name, fmt.Errorf(
			"StorageError: invalid object, Code: 4, Key: /registry/%s, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: %v, UID in object meta: %v",
			path.Join(q.group, q.resource, q.namespace, q.name), uid, base.Meta.UID))
	case base.Meta.DeletionTimestamp == nil:
		return nil
	}
	added := slices.DeleteFunc(slices.Clone(d.Meta.Finalizers), func(f string) bool { return slices.Contains(base.Meta.Finalizers, f) })
	if len(added) == 0 {
		return nil
	}
	return invalid(q.typ, q.name, field.Forbidden(field.NewPath("metadata", "finalizers"),
		fmt.Sprintf("no new finalizers can be added if the object is being deleted, found new finalizers %#v", added)))
}

func copyStatus(d, old *store.Draft) *store.Draft {
	setField(old, "status", d.Fields["status"])
	return old
}

func setField(d *store.Draft, name string, v json.RawMessage) {
	if v == nil {
		delete(d.Fields, name)
		return
	}
	d.Fields[name] = v
}
