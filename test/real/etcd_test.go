package real

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var (
	etcdIPs    = []string{"10.96.200.1", "10.96.200.2", "10.96.200.3"}
	etcdClient = &http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
)

// etcdMajorityRuns checks that two members serve reads from their own data, which they also do during an election.
func etcdMajorityRuns(ctx context.Context) error {
	return etcdBroadcast(ctx, 2, "kv/range", object{"key": []byte("key"), "serializable": true})
}

// etcdPut tries twice, because a write that is forwarded to a leader that has just stopped is lost.
func etcdPut(ctx context.Context, key string) error {
	put := object{"key": []byte(key)}
	if etcdBroadcast(ctx, 1, "kv/put", put) == nil {
		return nil
	}
	return etcdBroadcast(ctx, 1, "kv/put", put)
}

// etcdKeys returns all keys in a member's own store, once that has caught up with the leader.
func etcdKeys(ctx context.Context, ip string) (keys []string, err error) {
	var response struct{ KVs []struct{ Key []byte } }
	err = etcdCall(ctx, ip, "kv/range", object{"key": []byte{0}, "range_end": []byte{0}, "keys_only": true}, &response)
	for _, kv := range response.KVs {
		keys = append(keys, string(kv.Key))
	}
	return keys, err
}

type etcdMember struct {
	// Name is empty until a new member has started.
	ID, Name string
	PeerURLs []string
}

// etcdMemberAt asks the next member about the one with that index. It returns the zero value if there is none.
func etcdMemberAt(ctx context.Context, index int) (etcdMember, error) {
	var response struct{ Members []etcdMember }
	err := etcdCall(ctx, etcdNeighbour(index), "cluster/member/list", object{"linearizable": true}, &response)
	for _, m := range response.Members {
		if slices.Contains(m.PeerURLs, etcdPeerURL(index)) {
			return m, err
		}
	}
	return etcdMember{}, err
}

func etcdNeighbour(index int) string { return etcdIPs[(index+1)%len(etcdIPs)] }
func etcdPeerURL(index int) string   { return "http://" + etcdIPs[index] + ":2380" }

// etcdRemoveAndAdd removes a member and adds a new one at its address. It retries, because etcd refuses such changes
// during an election and for a few seconds after a peer has connected.
func etcdRemoveAndAdd(ctx context.Context, index int) error {
	for ; ; time.Sleep(time.Second) {
		m, err := etcdMemberAt(ctx, index)
		switch {
		case err != nil:
		case m.ID == "":
			err = etcdCall(ctx, etcdNeighbour(index), "cluster/member/add", object{"peerURLs": []string{etcdPeerURL(index)}}, new(object))
		case m.Name != "":
			err = etcdCall(ctx, etcdNeighbour(index), "cluster/member/remove", object{"ID": m.ID}, new(object))
		default:
			return nil
		}
		if ctx.Err() != nil {
			return errors.Join(ctx.Err(), err)
		}
	}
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
	member := harness.Client{URL: "http://" + ip + ":2379/v3/", HTTP: etcdClient}
	response, err := member.Send(ctx, "POST "+method, body)
	if err != nil {
		return err
	}
	if response.Status != http.StatusOK {
		return fmt.Errorf("%s%s: %d %s", member.URL, method, response.Status, response.Text)
	}
	return json.Unmarshal([]byte(response.Text), result)
}
