package store_test

import (
	"bytes"
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	testingclock "k8s.io/utils/clock/testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

func storeConfigMap(t *testing.T, fields map[string]json.RawMessage) *store.Object {
	t.Helper()
	s := store.New(testingclock.NewFakePassiveClock(time.Unix(1_800_000_000, 0)))
	meta := metav1.ObjectMeta{Namespace: "n", Name: "c", Annotations: map[string]string{`"},{:"`: `\`}, Labels: map[string]string{"a": "b"}}
	o, err := s.Create(resource.ConfigMaps, &store.Draft{Meta: meta, Fields: fields}, store.Options{})
	require.NoError(t, err)
	return o
}

// FuzzDraftMatchesEncodingJSON compares the fast field splitter with encoding/json.
func FuzzDraftMatchesEncodingJSON(f *testing.F) {
	for _, value := range []string{`{}`, `[]`, `""`, `null`, `-1.5e3`, `{"a":{"b":[{"c":":,"},[[]]]},"data":{}}`, `"}\"],\\"`, `["{","\\\"",{"\"":"\\"}]`} {
		f.Add([]byte(value))
	}
	f.Fuzz(func(t *testing.T, value []byte) {
		var compact bytes.Buffer
		if json.Compact(&compact, value) != nil {
			t.Skip("not JSON")
		}
		o := storeConfigMap(t, map[string]json.RawMessage{"binaryData": compact.Bytes(), "data": json.RawMessage(`{"x":1}`), "immutable": compact.Bytes()})
		want, err := store.ParseDraft(o.JSON)
		require.NoError(t, err)
		got := o.Draft()
		require.Equal(t, want.Fields, got.Fields)
		require.Equal(t, want.Meta.Annotations, got.Meta.Annotations)
	})
}

func TestDraftMayBeChangedWithoutChangingTheObject(t *testing.T) {
	o := storeConfigMap(t, map[string]json.RawMessage{"data": json.RawMessage(`{"a":"1"}`), "immutable": json.RawMessage("true")})
	before := string(o.JSON)
	d := o.Draft()
	d.Meta.Labels["a"] = "changed"
	d.Fields["data"] = append(d.Fields["data"], "beyond its end"...)
	require.Equal(t, before, string(o.JSON))
	require.Equal(t, "b", o.Meta.Labels["a"])
}

func TestDraftOfCopiesTypedObject(t *testing.T) {
	c := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "c", Labels: map[string]string{"a": "b"}}, Data: map[string]string{"k": `{"v":[]}`}}
	d, err := store.DraftOf(c)
	require.NoError(t, err)
	c.Labels["a"] = "changed"
	require.Equal(t, map[string]json.RawMessage{"data": json.RawMessage(`{"k":"{\"v\":[]}"}`)}, d.Fields)
	require.Equal(t, map[string]string{"a": "b"}, d.Meta.Labels)
	_, err = store.DraftOf(map[string]any{})
	require.ErrorContains(t, err, "has no object metadata")
}
