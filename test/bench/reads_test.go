package bench

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// rounds is the number of comparisons, of which the median counts. With many short rounds, background load affects both
// servers alike.
const rounds = 61

// warmUpRounds precede each comparison. Before the first one, heapWarmUp requests take the server through a garbage
// collection cycle: until then it touches new pages, which a long-running server does not.
const warmUpRounds, heapWarmUp = 5, 100_000

// minSystemSize is in bytes. Real systems exceed the write buffer of net/http, which changes the cost of a response.
const minSystemSize = 4 << 10

// readCase is a request and its CPU limit relative to the baseline.
type readCase struct {
	label, path, user string
	requests          int // per round, for about 50 ms of server time
	limit             float64
	token             string // of a session, instead of the user's password
}

func (c *readCase) encodeRequest(path string) []byte {
	if c.token != "" {
		return encodeGetWith(path, func(r *http.Request) { r.Header.Set("X-Auth-Token", c.token) })
	}
	return encodeGet(path, c.user)
}

// BenchmarkReads compares the CPU time per request with that of a bare server that sends the same bytes with the same
// certificate. A system may cost 1.4 times as much, a collection 1.5 times. The fixed cost of a request
// weighs most on a short collection, which may cost 1.75 times as much.
func BenchmarkReads(b *testing.B) {
	for _, count := range []int{1000, 10000} {
		m := fleet{count: count, namespaces: 4}
		pair := newKeyPair(b)
		p := startProduct(b, "--config", writeConfig(b, m.allNamespaces(), pair), "--kubeconfig", startCluster(b, m))
		cases := map[string]readCase{
			"system": {"GET of a system", m.systemPath(0), userAll, 2000, 1.4, ""},
			"token":  {"GET of a system with a token", m.systemPath(0), userAll, 2000, 1.4, p.logIn(b)},
			"all":    {"full collection", "/redfish/v1/Systems", userAll, 500000 / (500 + count), 1.5, ""},
			"few":    {"1% of the collection", "/redfish/v1/Systems", userFew, 2000, 1.75, ""},
		}
		bodies := map[string][]byte{}
		for _, c := range cases {
			bodies["/"+c.user+c.path] = []byte(p.client.As(c.user, password).Get(b, c.path).Text)
		}
		require.Greater(b, len(bodies["/"+userAll+cases["system"].path]), minSystemSize)
		bare, address := startBare(b, pair, bodies)
		connect(b, p.address).run(b, heapWarmUp, encodeGet(cases["system"].path, userAll))
		cost := map[string]costs{}
		for _, name := range []string{"system", "token", "all", "few"} {
			b.Run(fmt.Sprintf("%s/machines=%d", name, count), func(b *testing.B) {
				c := cases[name]
				label := fmt.Sprintf("%s, %d VMs", c.label, count)
				cost[name] = compare(b, label, c,
					&server{p.process, connect(b, p.address), c.encodeRequest(c.path)},
					&server{bare, connect(b, address), c.encodeRequest("/" + c.user + c.path)})
				if name == "few" && cost["all"].bare > 0 {
					few, all := cost["few"], cost["all"]
					record(label+": CPU / full collection, server and baseline", "%.3f and %.3f", few.product/all.product, few.bare/all.bare)
				}
			})
		}
		p.Kill()
		bare.Kill()
	}
}

// server is one side of a comparison.
type server struct {
	process *process
	load    *load
	request []byte
}

// round is the measurement of one batch of requests.
type round struct {
	cpu, wall time.Duration
	size      int64
}

func (s *server) measure(b *testing.B, requests int) round {
	b.Helper()
	before := s.process.cpu(b)
	wall, size := s.load.run(b, requests, s.request)
	return round{s.process.cpu(b) - before, wall, size}
}

// costs are the CPU times of a request in microseconds.
type costs struct{ product, bare float64 }

// compare measures the two servers alternately.
func compare(b *testing.B, label string, c readCase, product, bare *server) costs {
	b.Helper()
	for _, s := range []*server{product, bare} {
		s.measure(b, warmUpRounds*c.requests) // lets connections and heap stabilize
	}
	var cpu, speed, absolute, reference []float64
	for i := range rounds {
		pair := [2]*server{product, bare}
		var results [2]round
		for j := range pair {
			j = (i + j) % 2 // alternate which server goes first
			results[j] = pair[j].measure(b, c.requests)
		}
		require.Equal(b, results[1].size, results[0].size, "both send the same bytes")
		cpu = append(cpu, float64(results[0].cpu)/float64(results[1].cpu))
		speed = append(speed, float64(results[1].wall)/float64(results[0].wall))
		absolute = append(absolute, microseconds(results[0].cpu)/float64(c.requests))
		reference = append(reference, microseconds(results[1].cpu)/float64(c.requests))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(median(absolute), "cpu-µs/request")
	checkRatio(b, label+": CPU per request / baseline", median(cpu), c.limit)
	record(label+": CPU µs, server and baseline", "%.1f and %.1f", median(absolute), median(reference))
	record(label+": requests per second / baseline", "%.2f", median(speed))
	return costs{median(absolute), median(reference)}
}

func microseconds(d time.Duration) float64 { return float64(d) / float64(time.Microsecond) }
