package sim

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/client-go/util/jsonpath"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// encoder encodes objects in full, as a kubectl table, or as metadata only.
type encoder interface {
	encodeObject(o *store.Object) ([]byte, error)
	encodeList(p page) ([]byte, error)
}

func negotiateEncoder(q *request, s *store.Store) encoder {
	accept := q.http.Header.Get("Accept")
	switch {
	case strings.Contains(accept, "as=Table"):
		return tableEncoder{typ: q.typ, include: q.query.Get("includeObject"), now: s.Now()}
	case strings.Contains(accept, "as=PartialObjectMetadata"):
		return metadataEncoder{}
	}
	return fullEncoder{q.typ}
}

type fullEncoder struct{ typ *resource.Type }

func (fullEncoder) encodeObject(o *store.Object) ([]byte, error) { return o.JSON, nil }

func (e fullEncoder) encodeList(p page) ([]byte, error) {
	items := make([][]byte, len(p.objects))
	for i, o := range p.objects {
		items[i] = o.JSON
	}
	return encodeItems(e.typ.APIVersion(), e.typ.Kind+"List", p.meta, items)
}

type metadataEncoder struct{}

func (metadataEncoder) encodeObject(o *store.Object) ([]byte, error) {
	return json.Marshal(metav1.PartialObjectMetadata{
		TypeMeta:   metav1.TypeMeta{APIVersion: "meta.k8s.io/v1", Kind: "PartialObjectMetadata"},
		ObjectMeta: *o.Meta,
	})
}

func (e metadataEncoder) encodeList(p page) ([]byte, error) {
	items := make([][]byte, len(p.objects))
	for i, o := range p.objects {
		b, err := e.encodeObject(o)
		if err != nil {
			return nil, fmt.Errorf("failed to encode metadata: %w", err)
		}
		items[i] = b
	}
	return encodeItems("meta.k8s.io/v1", "PartialObjectMetadataList", p.meta, items)
}

type tableEncoder struct {
	typ     *resource.Type
	include string
	now     time.Time
}

func (e tableEncoder) encodeObject(o *store.Object) ([]byte, error) {
	return e.encodeList(page{meta: metav1.ListMeta{ResourceVersion: o.Meta.ResourceVersion}, objects: []*store.Object{o}})
}

func (e tableEncoder) encodeList(p page) ([]byte, error) {
	t := metav1.Table{
		TypeMeta:          metav1.TypeMeta{APIVersion: "meta.k8s.io/v1", Kind: "Table"},
		ListMeta:          p.meta,
		ColumnDefinitions: []metav1.TableColumnDefinition{{Name: "Name", Type: "string", Format: "name"}},
		Rows:              []metav1.TableRow{},
	}
	for _, c := range e.typ.Columns {
		kind := c.Type
		if kind == "date" {
			kind = "string" // the server prints the age
		}
		t.ColumnDefinitions = append(t.ColumnDefinitions, metav1.TableColumnDefinition{Name: c.Name, Type: kind})
	}
	for _, o := range p.objects {
		row, err := e.row(o)
		if err != nil {
			return nil, err
		}
		t.Rows = append(t.Rows, row)
	}
	return json.Marshal(t)
}

func (e tableEncoder) row(o *store.Object) (metav1.TableRow, error) {
	var content any
	if err := json.Unmarshal(o.JSON, &content); err != nil {
		return metav1.TableRow{}, fmt.Errorf("failed to decode for table: %w", err)
	}
	row := metav1.TableRow{Cells: []any{o.Meta.Name}}
	for _, c := range e.typ.Columns {
		row.Cells = append(row.Cells, e.cell(c, content))
	}
	switch e.include {
	case string(metav1.IncludeNone):
	case string(metav1.IncludeObject):
		row.Object = runtime.RawExtension{Raw: o.JSON}
	default:
		b, err := metadataEncoder{}.encodeObject(o)
		if err != nil {
			return row, fmt.Errorf("failed to encode metadata: %w", err)
		}
		row.Object = runtime.RawExtension{Raw: b}
	}
	return row, nil
}

// cell returns the column's value, or "" if the object has no such field.
func (e tableEncoder) cell(c resource.Column, content any) any {
	j := jsonpath.New(c.Name).AllowMissingKeys(true)
	var b bytes.Buffer
	if err := j.Parse("{" + c.Path + "}"); err != nil || j.Execute(&b, content) != nil {
		return ""
	}
	if c.Type != "date" {
		return b.String()
	}
	at, err := time.Parse(time.RFC3339, b.String())
	if err != nil {
		return "<unknown>"
	}
	return duration.HumanDuration(e.now.Sub(at))
}
