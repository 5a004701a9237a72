package doctor

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReportKeepsEntriesAndStackTraces(t *testing.T) {
	const kept = `{"level":"INFO","msg":"serving"}
{"level":"WARN","msg":"retrying"}
{"level":"ERROR","msg":"request failed"}
panic: runtime error: index out of range [1] with length 1

goroutine 1 [running]:
example.com/a-b/c.(*T).run({0x1, 0xc000012345?}, ...)
	/src/c/run.go:12 +0x1d
created by main.start in goroutine 7
`
	const debug = `{"level":"DEBUG","msg":"Response Body"}` + "\n"
	require.Equal(t, withheldLines+kept+withheldLines, redactLog(debug+debug+kept+debug))
}

func TestReportKeepsOnlyTheHostOfAnImageURL(t *testing.T) {
	report, err := redact(map[string]string{"media-cd": `{"image":"https://img.example.test/byapikey/s3cret/live.iso","state":"ready"}`})
	require.NoError(t, err)
	require.Contains(t, string(report), `{"image":"https://img.example.test","state":"ready"}`)
}
