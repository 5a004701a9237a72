package lab

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
)

var (
	// templatePrefix begins the names of the namespaces that Clone copies.
	templatePrefix = []byte("copy-000-")
	uidPattern     = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}`)
)

// maxCopies keeps a copy's number at three digits. Names must keep their length, because etcd holds protobuf.
const maxCopies = 999

// Clone restarts a lab with copies of each namespace copy-000-NAME and its PersistentVolumes, named copy-001-NAME and so
// on. It writes to etcd while nothing else runs, which is far faster than starting as many VMs. Copies
// have their own UIDs, and run on the same nodes as their originals.
func Clone(ctx context.Context, programs, dir string, copies int) error {
	if copies < 1 || copies > maxCopies {
		return fmt.Errorf("the number of copies must be between 1 and %d", maxCopies)
	}
	l, err := openRunning(programs, dir)
	if err != nil {
		return err
	}
	if err := Down(dir, false); err != nil {
		return err
	}
	if err := errors.Join(l.writeCopies(ctx, copies), Down(dir, false)); err != nil {
		return err
	}
	_, err = Up(ctx, programs, l.Options)
	return err
}

type etcdEntry struct {
	Key   []byte `json:"key"`
	Value []byte `json:"value"`
}

func (l *lab) writeCopies(ctx context.Context, copies int) error {
	if err := errors.Join(l.createDirs(), l.startEtcd()); err != nil {
		return err
	}
	templates, err := l.readTemplates(ctx)
	if err != nil {
		return err
	}
	for n := 1; n <= copies; n++ {
		for _, entry := range templates {
			if err := l.callEtcd(ctx, "put", etcdEntry{renumber(entry.Key, n), renumber(entry.Value, n)}, new(any)); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *lab) readTemplates(ctx context.Context) ([]etcdEntry, error) {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	var all struct{ KVs []etcdEntry }
	everything := map[string][]byte{"key": {0}, "range_end": {0}}
	err := l.waitFor(ctx, "etcd", func(ctx context.Context) error { return l.callEtcd(ctx, "range", everything, &all) })
	return slices.DeleteFunc(all.KVs, func(entry etcdEntry) bool { return !entry.isTemplate() }), err
}

func (e etcdEntry) isTemplate() bool {
	if bytes.HasPrefix(e.Key, []byte("/registry/persistentvolumes/")) {
		return bytes.Contains(e.Value, templatePrefix)
	}
	return bytes.Contains(e.Key, templatePrefix) && !bytes.HasPrefix(e.Key, []byte("/registry/events/"))
}

// renumber returns the text with the namespaces and UIDs of copy n.
func renumber(text []byte, n int) []byte {
	text = bytes.ReplaceAll(text, templatePrefix, fmt.Appendf(nil, "copy-%03d-", n))
	return uidPattern.ReplaceAllFunc(text, func(uid []byte) []byte {
		var first int
		_, _ = fmt.Sscanf(string(uid[:3]), "%x", &first) // the pattern has matched
		return fmt.Appendf(nil, "%03x%s", first^n, uid[3:])
	})
}

// callEtcd uses etcd's JSON gateway.
func (l *lab) callEtcd(ctx context.Context, method string, body, result any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	url := fmt.Sprintf("http://127.0.0.1:%d/v3/kv/%s", l.ports.etcd, method)
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(text))
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("etcd answered %s with %s", method, response.Status)
	}
	return json.NewDecoder(response.Body).Decode(result)
}
