package model

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWhatAnImportersPodTells(t *testing.T) {
	for name, tc := range map[string]struct {
		status   string
		trouble  string
		hopeless bool
	}{
		"no node":  {`{"phase":"Pending","conditions":[{"type":"PodScheduled","status":"False","message":"0/3 nodes are available"}]}`, "0/3 nodes are available", false},
		"starting": {`{"phase":"Pending","containerStatuses":[{"state":{"waiting":{"reason":"ContainerCreating"}}}]}`, "", false},
		"no image": {
			`{"phase":"Pending","containerStatuses":[{"state":{"waiting":{"reason":"ImagePullBackOff","message":"Back-off pulling image"}}}]}`, "ImagePullBackOff: Back-off pulling image", false,
		},
		"running": {`{"phase":"Running","containerStatuses":[{"state":{"running":{}}}]}`, "", false},
		"failed, between two tries": {
			`{"phase":"Running","containerStatuses":[{"restartCount":2,"state":{"waiting":{"reason":"CrashLoopBackOff","message":"back-off 20s"}},
			"lastState":{"terminated":{"exitCode":1,"reason":"Error","message":"Get \"https://h.test/a.iso?token=s3cret\": EOF"}}}]}`,
			`Get "https://h.test": EOF`, false,
		},
		"failed, tried again": {
			`{"phase":"Running","containerStatuses":[{"restartCount":2,"state":{"running":{}},"lastState":{"terminated":{"exitCode":1,"reason":"Error","message":"the source answers 503"}}}]}`,
			"", false,
		},
		"failed for good, tried again": {
			`{"phase":"Running","containerStatuses":[{"state":{"running":{}},"lastState":{"terminated":{"exitCode":3,"reason":"Error","message":"h.test is not allowed."}}}]}`,
			"h.test is not allowed.", true,
		},
		"failed for good": {
			`{"phase":"Running","containerStatuses":[{"state":{"terminated":{"exitCode":3,"reason":"Error","message":"The source has no such image: it answers 404."}}}]}`,
			"The source has no such image: it answers 404.", true,
		},
		"killed":  {`{"phase":"Running","containerStatuses":[{"state":{"waiting":{"reason":"CrashLoopBackOff"}},"lastState":{"terminated":{"exitCode":137,"reason":"OOMKilled"}}}]}`, "the importer terminated: OOMKilled (137)", false},
		"evicted": {`{"phase":"Failed","reason":"Evicted","message":"The node was low on resource: memory."}`, "Evicted: The node was low on resource: memory.", false},
		"done after a failure": {
			`{"phase":"Succeeded","containerStatuses":[{"restartCount":1,"state":{"terminated":{"exitCode":0,"reason":"Completed"}},"lastState":{"terminated":{"exitCode":1,"message":"the source answers 503"}}}]}`, "", false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := decoded[WirePod, *Pod](t, `{"metadata":{"name":"a","namespace":"cp1","resourceVersion":"1"},"status":`+tc.status+`}`)
			require.Equal(t, tc.trouble, r.Problem)
			require.Equal(t, tc.hopeless, r.Permanent)
		})
	}
}
