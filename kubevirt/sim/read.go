package sim

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

func (a *api) get(w http.ResponseWriter, q *request) error {
	o, err := a.store.Get(q.typ, q.key())
	if err != nil {
		return err
	}
	return a.writeObject(w, q, http.StatusOK, o)
}

func (a *api) writeObject(w http.ResponseWriter, q *request, code int, o *store.Object) error {
	b, err := negotiateEncoder(q, a.store).encodeObject(o)
	if err != nil {
		return err
	}
	a.writeBytes(w, code, b)
	return nil
}

type selector struct {
	namespace string
	labels    labels.Selector
	fields    fields.Selector
	needsBody bool // the field selector refers to fields outside metadata
}

func parseSelector(q *request) (selector, error) {
	s := selector{namespace: q.namespace}
	var err error
	if s.labels, err = labels.Parse(q.query.Get("labelSelector")); err != nil {
		return s, apierrors.NewBadRequest(err.Error())
	}
	if s.fields, err = fields.ParseSelector(q.query.Get("fieldSelector")); err != nil {
		return s, apierrors.NewBadRequest(err.Error())
	}
	for _, r := range s.fields.Requirements() {
		if r.Field == "metadata.name" || r.Field == "metadata.namespace" {
			continue
		}
		if !slices.Contains(q.typ.Selectable, r.Field) {
			return s, apierrors.NewBadRequest("field label not supported: " + r.Field)
		}
		s.needsBody = true
	}
	if q.name != "" {
		s.fields = fields.AndSelectors(s.fields, fields.OneTermEqualSelector("metadata.name", q.name))
	}
	return s, nil
}

func (s selector) matches(o *store.Object) bool {
	return (s.namespace == "" || s.namespace == o.Meta.Namespace) &&
		s.labels.Matches(labels.Set(o.Meta.Labels)) &&
		(s.fields.Empty() || s.fields.Matches(s.fieldsOf(o)))
}

func (s selector) fieldsOf(o *store.Object) fields.Set {
	set := fields.Set{"metadata.name": o.Meta.Name, "metadata.namespace": o.Meta.Namespace}
	var content map[string]any
	if !s.needsBody || o.Into(&content) != nil {
		return set
	}
	for _, path := range o.Type.Selectable {
		if v, _, err := unstructured.NestedString(content, strings.Split(path, ".")...); err == nil {
			set[path] = v
		}
	}
	return set
}

// continueToken identifies a snapshot and the last key returned from it.
type continueToken struct {
	Revision  uint64 `json:"rv"`
	Namespace string `json:"ns,omitempty"`
	Name      string `json:"name"`
}

func (p continueToken) encode() string {
	b, _ := json.Marshal(p) // a number and strings always encode
	return base64.RawURLEncoding.EncodeToString(b)
}

func parseContinueToken(token string) (continueToken, error) {
	var p continueToken
	b, err := base64.RawURLEncoding.DecodeString(token)
	if err == nil {
		err = json.Unmarshal(b, &p)
	}
	if err != nil {
		return p, apierrors.NewBadRequest(fmt.Sprintf("invalid continue token: continue key is not valid: %v", err))
	}
	return p, nil
}

func (p continueToken) precedes(o *store.Object) bool {
	k := o.Key()
	return k.Namespace > p.Namespace || (k.Namespace == p.Namespace && k.Name > p.Name)
}

func (a *api) list(w http.ResponseWriter, q *request) error {
	page, err := a.listPage(q)
	if err != nil {
		return err
	}
	b, err := negotiateEncoder(q, a.store).encodeList(page)
	if err != nil {
		return err
	}
	a.writeBytes(w, http.StatusOK, b)
	return nil
}

type page struct {
	meta    metav1.ListMeta
	objects []*store.Object
}

func (a *api) listPage(q *request) (page, error) {
	sel, err := parseSelector(q)
	if err != nil {
		return page{}, err
	}
	limit, err := intParam(q, "limit")
	if err != nil {
		return page{}, err
	}
	snap, after, err := a.snapshotOf(q, sel)
	if err != nil {
		return page{}, err
	}
	p := page{meta: metav1.ListMeta{ResourceVersion: store.FormatRevision(snap.Revision)}}
	remaining := int64(0)
	for _, o := range snap.Objects {
		switch {
		case (after.Name != "" && !after.precedes(o)) || !sel.matches(o):
		case limit > 0 && int64(len(p.objects)) == limit:
			remaining++
		default:
			p.objects = append(p.objects, o)
		}
	}
	if remaining > 0 {
		last := p.objects[len(p.objects)-1].Key()
		p.meta.Continue = continueToken{snap.Revision, last.Namespace, last.Name}.encode()
		if sel.labels.Empty() && sel.fields.Empty() {
			p.meta.RemainingItemCount = &remaining
		}
	}
	return p, nil
}

func (a *api) snapshotOf(q *request, sel selector) (store.Snapshot, continueToken, error) {
	token := q.query.Get("continue")
	name, single := sel.fields.RequiresExactMatch("metadata.name")
	switch {
	case token != "":
	case q.query.Get("resourceVersionMatch") == string(metav1.ResourceVersionMatchExact):
		snap, err := a.snapshotAt(q)
		return snap, continueToken{}, err
	case single && q.namespace != "":
		return a.store.ListOne(q.typ, store.Key{Namespace: q.namespace, Name: name}), continueToken{}, a.checkRevision(q)
	default:
		return a.store.List(q.typ), continueToken{}, a.checkRevision(q)
	}
	p, err := parseContinueToken(token)
	if err != nil {
		return store.Snapshot{}, p, err
	}
	snap, ok := a.store.ListAt(q.typ, p.Revision)
	if !ok {
		return snap, p, apierrors.NewResourceExpired("The provided continue parameter is too old to display a consistent list result. " +
			"You can start a new list without the continue parameter.")
	}
	return snap, p, nil
}

func (a *api) snapshotAt(q *request) (store.Snapshot, error) {
	if err := a.checkRevision(q); err != nil {
		return store.Snapshot{}, err
	}
	revision, err := parseRevision(q.query.Get("resourceVersion"))
	if err != nil {
		return store.Snapshot{}, err
	}
	snap, ok := a.store.ListAt(q.typ, revision)
	if !ok {
		return snap, apierrors.NewResourceExpired("The provided resource version is too old.")
	}
	return snap, nil
}

// parseRevision parses a resourceVersion. Its error has no Status reason; lists wrap it in a BadRequest.
func parseRevision(text string) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return 0, &apierrors.StatusError{ErrStatus: metav1.Status{Status: metav1.StatusFailure, Code: http.StatusInternalServerError,
			Message: field.Invalid(field.NewPath("resourceVersion"), text, err.Error()).Error()}}
	}
	return n, nil
}

// checkRevision rejects a resourceVersion from the future.
func (a *api) checkRevision(q *request) error {
	rv := q.query.Get("resourceVersion")
	if rv == "" {
		return nil
	}
	want, err := parseRevision(rv)
	if err != nil {
		return apierrors.NewBadRequest("invalid resource version: " + err.Error())
	}
	if current := a.store.Revision(); want > current {
		return apierrors.NewTimeoutError(fmt.Sprintf("Too large resource version: %d, current: %d", want, current), 1)
	}
	return nil
}

func intParam(q *request, name string) (int64, error) {
	v := q.query.Get(name)
	if v == "" {
		return 0, nil
	}
	n, err := strconv.ParseInt(v, 10, 64)
	if err != nil {
		return 0, apierrors.NewBadRequest(fmt.Sprintf("invalid %s: %q", name, v))
	}
	return n, nil
}

func encodeItems(apiVersion, kind string, meta metav1.ListMeta, items [][]byte) ([]byte, error) {
	m, err := json.Marshal(meta)
	if err != nil {
		return nil, fmt.Errorf("failed to encode list metadata: %w", err)
	}
	var b bytes.Buffer
	fmt.Fprintf(&b, `{"apiVersion":%q,"kind":%q,"metadata":%s,"items":[`, apiVersion, kind, m)
	b.Write(bytes.Join(items, []byte{','}))
	b.WriteString("]}")
	return b.Bytes(), nil
}
