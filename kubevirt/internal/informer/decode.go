package informer

import (
	"bufio"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"fmt"
	"io"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// decodeOptions give the results of encoding/json, which decodes the same objects in live reads. Only its errors are
// left out, because they require that the whole input is buffered and scanned twice.
var decodeOptions = jsonv2.JoinOptions(json.DefaultOptionsV1(), json.ReportErrorsWithLegacySemantics(false))

// readSize is in bytes. The decoder reads 4 KiB at a time, and HTTP/2 would acknowledge each read with a frame.
const readSize = 64 << 10

// item is an object that is converted as soon as it is decoded, so that a page is never in memory in any other form.
type item[W any, R model.Object, P model.Wire[W, R]] struct{ object R }

// UnmarshalJSONFrom implements jsonv2.UnmarshalerFrom.
func (i *item[W, R, P]) UnmarshalJSONFrom(decoder *jsontext.Decoder) (err error) {
	var wire W
	if err := jsonv2.UnmarshalDecode(decoder, &wire); err != nil {
		return err
	}
	i.object, err = P(&wire).Convert()
	return err
}

func decodePage[W any, R model.Object, P model.Wire[W, R]](body io.Reader) (*page[R], error) {
	var list struct {
		Metadata metav1.ListMeta `json:"metadata"`
		Items    []item[W, R, P] `json:"items"`
	}
	if err := jsonv2.UnmarshalRead(bufio.NewReaderSize(body, readSize), &list, decodeOptions); err != nil {
		return nil, err
	}
	decoded := &page[R]{ListMeta: list.Metadata, Items: make([]R, len(list.Items))}
	for i := range list.Items {
		decoded.Items[i] = list.Items[i].object
	}
	return decoded, nil
}

// eventDecoder reads the events of a watch.
type eventDecoder[W any, R model.Object, P model.Wire[W, R]] struct {
	stream io.ReadCloser
	json   *json.Decoder
}

// Decode blocks until there is an event.
func (d *eventDecoder[W, R, P]) Decode() (watch.EventType, runtime.Object, error) {
	var frame struct {
		Type   watch.EventType `json:"type"`
		Object json.RawMessage `json:"object"`
	}
	if err := d.json.Decode(&frame); err != nil {
		return "", nil, err
	}
	if frame.Type == watch.Error {
		var status metav1.Status
		if err := json.Unmarshal(frame.Object, &status); err != nil {
			return "", nil, fmt.Errorf("failed to decode a watch error: %w", err)
		}
		return watch.Error, &status, nil
	}
	var changed item[W, R, P]
	if err := jsonv2.Unmarshal(frame.Object, &changed, decodeOptions); err != nil {
		return "", nil, fmt.Errorf("failed to decode a watch event: %w", err)
	}
	return frame.Type, changed.object, nil
}

// Close ends the watch.
func (d *eventDecoder[W, R, P]) Close() { _ = d.stream.Close() }
