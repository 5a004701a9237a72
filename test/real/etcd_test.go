package real

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"
)

var (
	etcdIPs    = []string{"10.96.200.1", "10.96.200.2", "10.96.200.3"}
	etcdClient = &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
)

// etcdMajorityRuns checks that two members serve reads from their own data, which they also do during an election.
func etcdMajorityRuns(ctx context.Context) error {
	return etcdBroadcast(ctx, 2, "range", object{"key": []byte("key"), "serializable": true})
}

// etcdPut tries twice, because a write that is forwarded to a leader that has just stopped is lost.
func etcdPut(ctx context.Context, key string) error {
	put := object{"key": []byte(key)}
	if etcdBroadcast(ctx, 1, "put", put) == nil {
		return nil
	}
	return etcdBroadcast(ctx, 1, "put", put)
}

// etcdCount is the number of all keys.
func etcdCount(ctx context.Context, ip string) (int, error) {
	var response struct {
		Count int `json:"count,string"`
	}
	err := etcdCall(ctx, ip, "range", object{"key": []byte{0}, "range_end": []byte{0}, "count_only": true}, &response)
	return response.Count, err
}

// etcdBroadcast sends a request to all members and returns as soon as enough of them have succeeded.
func etcdBroadcast(ctx context.Context, enough int, method string, body object) error {
	results := make(chan error, len(etcdIPs))
	for _, ip := range etcdIPs {
		go func() { results <- etcdCall(ctx, ip, method, body, new(object)) }()
	}
	var errs []error
	for range etcdIPs {
		if err := <-results; err != nil {
			errs = append(errs, err)
		} else if enough--; enough == 0 {
			return nil
		}
	}
	return errors.Join(errs...)
}

func etcdCall(ctx context.Context, ip, method string, body object, result any) error {
	payload, err := json.Marshal(body)
	if err != nil {
		return err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+ip+":2379/v3/kv/"+method, bytes.NewReader(payload))
	if err != nil {
		return err
	}
	response, err := etcdClient.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", request.URL, response.Status)
	}
	return json.NewDecoder(response.Body).Decode(result)
}
