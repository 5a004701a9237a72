package logging

import (
	"log/slog"
	"strconv"
	"time"
)

// appendPlainRecord appends what slog's JSON handler would write for a record of integers and plain strings, in a
// fraction of the time. It returns false for any other record.
func appendPlainRecord(line []byte, r *slog.Record) (_ []byte, ok bool) {
	if r.Time.IsZero() || r.Level != slog.LevelInfo || !isPlain(r.Message) {
		return line, false
	}
	line = r.Time.AppendFormat(append(line, `{"time":"`...), time.RFC3339Nano)
	line = append(append(append(line, `","level":"INFO","msg":"`...), r.Message...), '"')
	ok = true
	r.Attrs(func(a slog.Attr) bool {
		line = append(append(append(line, `,"`...), a.Key...), `":`...)
		switch kind := a.Value.Kind(); {
		case !isPlain(a.Key):
			ok = false
		case kind == slog.KindInt64:
			line = strconv.AppendInt(line, a.Value.Int64(), 10)
		case kind == slog.KindString && isPlain(a.Value.String()):
			line = append(append(append(line, '"'), a.Value.String()...), '"')
		default:
			ok = false
		}
		return ok
	})
	return append(line, "}\n"...), ok
}

// isPlain reports whether text needs no escaping in JSON.
func isPlain(text string) bool {
	for i := range len(text) {
		if c := text[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			return false
		}
	}
	return true
}
