package compat

import (
	"bytes"
	"crypto/tls"
	"encoding/base64"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	httpClient = &http.Client{Timeout: timeout, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}
	admin      = basicAuth("admin:admin-password")
	mergePatch = http.Header{"Content-Type": {"application/merge-patch+json"}}
)

func basicAuth(login string) http.Header {
	return http.Header{"Authorization": {"Basic " + base64.StdEncoding.EncodeToString([]byte(login))}}
}

type result struct {
	status int // 0 if the connection failed; body is then the error
	header http.Header
	body   string
}

func send(t *testing.T, method, url string, header http.Header, body any) result {
	t.Helper()
	var encoded bytes.Buffer
	if body != nil {
		require.NoError(t, json.NewEncoder(&encoded).Encode(body))
	}
	request, err := http.NewRequestWithContext(t.Context(), method, url, &encoded)
	require.NoError(t, err)
	request.Header.Set("Content-Type", "application/json")
	maps.Copy(request.Header, header)
	response, err := httpClient.Do(request)
	if err != nil {
		return result{body: err.Error()}
	}
	defer func() { _ = response.Body.Close() }()
	data, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return result{response.StatusCode, response.Header, string(data)}
}

var (
	metricFamily = regexp.MustCompile(`# TYPE (\S+ \S+)\n(.*)`)
	metricLabel  = regexp.MustCompile(`(\w+)="`)
)

// requireMetrics waits until baseURL serves every metric that the text of a fixture lists, with the same type and label names.
func requireMetrics(t *testing.T, baseURL, fixture string) {
	t.Helper()
	missing := strings.Split(strings.TrimSpace(fixture), "\n")
	requireEventually(t, []string{}, func() any {
		for _, family := range metricFamily.FindAllStringSubmatch(send(t, http.MethodGet, baseURL+"/metrics", nil, nil).body, -1) {
			words := []string{family[1]}
			for _, label := range metricLabel.FindAllStringSubmatch(family[2], -1) {
				words = append(words, label[1])
			}
			if i := slices.Index(missing, strings.TrimSuffix(strings.Join(words, " "), " le")); i >= 0 {
				missing = slices.Delete(missing, i, i+1)
			}
		}
		return missing
	}, "missing or changed metrics")
}
