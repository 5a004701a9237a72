package maintain

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Console runs the commands. Client needs the RBAC permissions in manifests/rbac/maintainer.yaml.
type Console struct {
	Client client.WithWatch
	Out    io.Writer
	Now    func() time.Time
}

func (c Console) printTable(header string, rows [][]string) {
	if len(rows) == 0 {
		return
	}
	w := tabwriter.NewWriter(c.Out, 0, 0, 3, ' ', 0)
	_, _ = fmt.Fprintln(w, header)
	for _, row := range rows {
		for i := range row {
			row[i] = cmp.Or(row[i], "-")
		}
		_, _ = fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	_ = w.Flush()
	c.printf("")
}

func (c Console) printLines(prefix string, texts []string) {
	for _, text := range texts {
		c.printf("%s%s", prefix, text)
	}
}

func (c Console) printf(format string, args ...any) { _, _ = fmt.Fprintf(c.Out, format+"\n", args...) }
