package redfish

import "encoding/json"

// paginate applies $filter, $skip and $top to a rendered collection. The count covers all matching members.
func (req *request) paginate(body []byte) ([]byte, error) {
	q := req.query
	members := parseMembers(body)
	if q.filter != nil {
		var err error
		if members, err = req.filterMembers(members); err != nil {
			return nil, err
		}
	}
	total := len(members)
	members = members[min(q.skip, total):]
	hasMore := q.top != nil && *q.top < len(members)
	if hasMore {
		members = members[:*q.top]
	}
	return collectionPage{total: total, members: members, hasMore: hasMore && len(members) > 0, query: q}.render(body), nil
}

// filterMembers reads every member to evaluate $filter.
func (req *request) filterMembers(members []json.RawMessage) ([]json.RawMessage, error) {
	matched := []json.RawMessage{}
	compared := newExcerpter(req.query.filtered) // decoding whole systems would take ten times as long
	for _, member := range members {
		whole := member
		if !isEmbedded(member) {
			_, resp := req.subrequest(memberURI(member), compared)
			if resp == nil {
				continue
			}
			whole = resp.body
		}
		var body map[string]any
		if err := json.Unmarshal(whole, &body); err != nil {
			panic(err) // we rendered it
		}
		if req.query.filter(body) {
			matched = append(matched, member)
		}
	}
	return matched, req.r.Context().Err()
}

type collectionPage struct {
	total   int
	members []json.RawMessage
	hasMore bool
	query   *query
}

// render replaces the members of a rendered collection with the page's.
func (p collectionPage) render(body []byte) []byte {
	out := []byte("{")
	add := func(name string, value any) {
		quoted, _ := json.Marshal(name) // neither can fail: strings, numbers and rendered JSON
		text, _ := json.Marshal(value)
		if len(out) > 1 {
			out = append(out, ',')
		}
		out = append(append(append(out, quoted...), ':'), text...)
	}
	var uri string
	eachMember(body, func(name string, value []byte) {
		switch name {
		case "Members@odata.count":
			add(name, p.total)
			if p.hasMore {
				add("Members@odata.nextLink", uri+"?"+p.query.nextPage(p.query.skip+len(p.members)))
			}
		case "Members":
			add(name, p.members)
		default:
			if name == "@odata.id" {
				_ = json.Unmarshal(value, &uri) // our own string
			}
			add(name, json.RawMessage(value))
		}
	})
	return append(out, '}')
}
