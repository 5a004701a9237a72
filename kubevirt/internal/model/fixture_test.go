package model

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// noon is the current time in tests. It repeats modeltest.Noon, like the helpers below, because modeltest imports this
// package.
var noon = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)

const (
	mib = 1 << 20
	gib = 1 << 30
)

// mustDecode converts an object's JSON to its cached form.
func mustDecode[W any, R Object, P Wire[W, R]](t testing.TB, text string) R {
	t.Helper()
	var object W
	require.NoError(t, json.Unmarshal([]byte(text), &object))
	r, err := P(&object).Convert()
	require.NoError(t, err)
	return r
}

func readTestdata(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", name))
	require.NoError(t, err)
	return string(text)
}

func mustParseTime(t testing.TB, text string) time.Time {
	t.Helper()
	parsed, err := time.Parse(time.RFC3339, text)
	require.NoError(t, err)
	return parsed
}
