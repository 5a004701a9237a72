package redfish

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// query holds the parsed parameters of a GET (DSP0266, section "Query parameters").
type query struct {
	only      bool
	expand    *expansion
	selection selection // nil selects all
	filter    predicate // nil matches all
	filtered  selection // the properties that filter reads
	skip      int
	top       *int // nil means no limit
	// rest is the query without $skip, for the link to the next page.
	rest string
}

// expansion is a parsed $expand.
type expansion struct {
	links, others bool
	levels        int
}

const (
	// maxLevels lets $expand reach from the collection Systems to each system's drives.
	maxLevels = 3
	// maxQueryLength is in bytes.
	maxQueryLength = 2048
	// maxQueryTerms limits names in $select and comparisons in $filter.
	maxQueryTerms = 64
)

// parameterParsers are the supported query parameters.
var parameterParsers = map[string]func(q *query, value string) error{
	"only": func(q *query, value string) error {
		q.only = true
		return checkFormat(value == "", "only", value)
	},
	"$expand": parseExpand,
	"$select": parseSelect,
	"$filter": parseFilterParameter,
	"$skip":   func(q *query, value string) (err error) { q.skip, err = parseNumber("$skip", value); return err },
	"$top": func(q *query, value string) error {
		n, err := parseNumber("$top", value)
		q.top = &n
		return err
	},
}

// parseQuery returns nil if there are no supported parameters. It ignores unknown ones unless they start with $, since
// those would change the response.
func parseQuery(raw string) (*query, error) {
	if len(raw) > maxQueryLength {
		return nil, &Error{Status: http.StatusBadRequest, Message: MsgQueryNotSupported, Detail: fmt.Sprintf("The query string exceeds the limit of %d bytes.", maxQueryLength)}
	}
	var q query
	var seen, rest []string
	for parameter := range strings.SplitSeq(raw, "&") {
		name, value, _ := strings.Cut(parameter, "=")
		name, value = unescape(name), unescape(value)
		parse := parameterParsers[name]
		switch {
		case parse == nil && strings.HasPrefix(name, "$"):
			return nil, &Error{Status: http.StatusNotImplemented, Message: MsgQueryParameterUnsupported, Args: []string{text.Truncate(name, maxShownValue)}}
		case parse == nil:
			continue
		case slices.Contains(seen, name):
			return nil, invalidCombination()
		}
		seen = append(seen, name)
		if err := parse(&q, value); err != nil {
			return nil, err
		}
		if name != "$skip" {
			rest = append(rest, parameter)
		}
	}
	switch {
	case seen == nil:
		return nil, nil
	case q.only && len(seen) > 1:
		return nil, invalidCombination()
	}
	q.rest = strings.Join(rest, "&")
	return &q, nil
}

// unescape returns badly escaped text unchanged; it then matches no name or value.
func unescape(text string) string {
	plain, err := url.QueryUnescape(text)
	if err != nil {
		return text
	}
	return plain
}

var expandPattern = regexp.MustCompile(`^([*.~])(?:\(\$levels=([0-9]{1,9})\))?$`)

func parseExpand(q *query, value string) error {
	parts := expandPattern.FindStringSubmatch(value)
	if parts == nil {
		return queryFormatError("$expand", value, "")
	}
	q.expand = &expansion{links: parts[1] != ".", others: parts[1] != "~", levels: 1}
	if parts[2] == "" {
		return nil
	}
	q.expand.levels, _ = strconv.Atoi(parts[2]) // at most nine digits
	if q.expand.levels < 1 || q.expand.levels > maxLevels {
		return &Error{
			Status: http.StatusBadRequest, Message: MsgQueryParameterOutOfRange,
			Args: []string{text.Truncate(value, maxShownValue), "$expand", "1 to " + strconv.Itoa(maxLevels)},
		}
	}
	return nil
}

func parseNumber(name, value string) (int, error) {
	n, err := strconv.Atoi(value)
	if err != nil {
		return 0, &Error{Status: http.StatusBadRequest, Message: MsgQueryParameterValueType, Args: []string{text.Truncate(value, maxShownValue), name}, Err: err}
	}
	return n, checkFormat(n >= 0, name, value)
}

func parseFilterParameter(q *query, value string) (err error) {
	q.filter, q.filtered, err = parseFilter(value)
	return err
}

func checkFormat(valid bool, name, value string) error {
	if valid {
		return nil
	}
	return queryFormatError(name, value, "")
}

func queryFormatError(name, value, detail string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgQueryParameterValueFormat, Args: []string{text.Truncate(value, maxShownValue), name}, Detail: detail}
}

func invalidCombination() error {
	return &Error{Status: http.StatusBadRequest, Message: MsgQueryCombinationInvalid}
}

func (q *query) isPaged() bool { return q.filter != nil || q.top != nil || q.skip > 0 }

// nextPage returns the query string with $skip set to skip.
func (q *query) nextPage(skip int) string {
	next := "$skip=" + strconv.Itoa(skip)
	if q.rest == "" {
		return next
	}
	return q.rest + "&" + next
}
