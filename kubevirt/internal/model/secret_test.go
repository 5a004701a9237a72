package model

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

// Users who may only read see these messages in the System's conditions and in its log.
func TestMessagesOfTheClusterKeepOnlyTheHostOfAURL(t *testing.T) {
	const (
		message = `"message":"Unable to connect: Get \"https://img.example.test/byapikey/s3cret/live.iso\": EOF"`
		want    = `Unable to connect: Get "https://img.example.test": EOF`
	)
	var wire WireEvent
	require.NoError(t, json.Unmarshal([]byte(`{"metadata":{"name":"e","namespace":"cp1","resourceVersion":"1"},`+message+`}`), &wire))
	event, err := wire.Convert()
	require.NoError(t, err)
	require.Equal(t, want, event.message)

	var conditions []wireCondition
	require.NoError(t, json.Unmarshal([]byte(`[{"type":"Failure",`+message+`}]`), &conditions))
	require.Equal(t, want, convertConditions(conditions).Find("Failure").Message)
}
