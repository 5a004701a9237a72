package redfish_test

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

const onlyIfFree = "?takeOver=false"

// sharedUses stands for the records that all replicas share.
type sharedUses struct {
	mu      sync.Mutex
	records []audit.ConsoleUse
	entries []audit.Entry
	err     error
}

func (s *sharedUses) log(record redfish.ChangeRecord, entry audit.Entry) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.entries = append(s.entries, entry)
	if record.Use != nil {
		s.records = append(s.records, *record.Use)
	}
}

func (s *sharedUses) changes() []audit.Entry {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.entries)
}

func (s *sharedUses) ConsoleUses(context.Context) ([]audit.ConsoleUse, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.records), s.err
}

func TestClientCanLeaveAConsoleToItsUser(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		for _, uri := range []string{serialURI, graphicalURI} {
			first := env.connect(uri+onlyIfFree, asUser("operator"))
			_, status, body := env.handshake(uri+onlyIfFree, asUser("admin"))
			require.Equal(t, http.StatusConflict, status)
			require.Contains(t, body, `User \"operator\" has had this console since`)
			require.Equal(t, http.StatusConflict, serve(env.service, get("admin", uri+onlyIfFree)).Code)
			requireRelayed(t, first, next(t, env.opened))

			env.connect(uri, asUser("admin"))
			next(t, env.opened)
			require.Equal(t, closeFrame{Code: 4409, Text: `Another client has taken over the console. Its user is "admin".`}, next(t, first.closed))
		}
		require.NotContains(t, env.logged(), "Its user", "ReadOnly users can read the reason in the audit log")
	})
}

func TestConsoleIsRecordedAsUsedUntilAnotherReplicaTakesIt(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		shared := &sharedUses{}
		env.change(func(s *guestState) { s.shared = shared })
		client := env.connect(serialURI, asUser("operator"))
		time.Sleep(audit.ConsoleRenewal + time.Second)
		records, _ := shared.ConsoleUses(t.Context())
		require.Len(t, records, 2)

		other := records[1]
		other.User = "colleague"
		other.Since = other.Since.Add(time.Second)
		shared.log(redfish.ChangeRecord{Use: &other}, audit.Entry{})
		next(t, env.opened).interrupt() // even after a restart of KubeVirt, the console stays with the newer client
		require.Contains(t, next(t, client.closed).Text, `Its user is "colleague".`)
	})
}

func TestUnknownUseOfAConsoleDoesNotCountAsFree(t *testing.T) {
	withConsoles(t, func(t *testing.T, env *consoleEnv) {
		env.change(func(s *guestState) { s.shared = &sharedUses{err: redfish.ErrUnavailable} })
		_, status, _ := env.handshake(serialURI+onlyIfFree, asUser("operator"))
		require.Equal(t, http.StatusServiceUnavailable, status)
		requireRelayed(t, env.connect(serialURI, asUser("operator")), next(t, env.opened))
	})
}
