package redfish

import (
	"path"
	"time"
)

// resource is the body of a GET response.
type resource interface {
	// describedBy returns the Link header.
	describedBy() string
}

// head holds the properties common to all resources. render adds the ETag.
type head struct {
	ODataID   string `json:"@odata.id"`
	ODataType schema `json:"@odata.type"`
	ID        string `json:"Id"`
	Name      string `json:"Name"`
}

// newHead uses the last segment of uri as the Id.
func newHead(uri string, typ schema, name string) head {
	return head{ODataID: uri, ODataType: typ, ID: path.Base(uri), Name: name}
}

func (h head) describedBy() string { return h.ODataType.describedBy() }

// collectionOf has links as members, or whole resources where the schema specifies OData.AutoExpand.
type collectionOf[M any] struct {
	ODataID   string `json:"@odata.id"`
	ODataType schema `json:"@odata.type"`
	Name      string `json:"Name"`
	Count     int    `json:"Members@odata.count"`
	Members   []M    `json:"Members"`
}

type collection = collectionOf[link]

func (c collectionOf[M]) describedBy() string { return c.ODataType.describedBy() }

func (collectionOf[M]) isCollection() {}

func newCollection[M any](uri string, typ schema, name string, members []M) collectionOf[M] {
	if members == nil {
		members = []M{}
	}
	return collectionOf[M]{ODataID: uri, ODataType: typ, Name: name, Count: len(members), Members: members}
}

// link is a reference to a resource.
type link struct {
	ODataID string `json:"@odata.id"`
}

// linksTo returns a link to uri/<id> for each ID.
func linksTo[ID ~string](uri string, ids []ID) []link {
	links := make([]link, len(ids))
	for i, id := range ids {
		links[i].ODataID = uri + "/" + string(id)
	}
	return links
}

// statusBody is Resource.Status.
type statusBody struct {
	State      State           `json:"State"`
	Health     Health          `json:"Health,omitempty"`
	Conditions []conditionBody `json:"Conditions,omitempty"`
}

// statusOK is for components that are always healthy, even when the VM is off.
var statusOK = statusBody{State: StateEnabled, Health: HealthOK}

type conditionBody struct {
	MessageID   string   `json:"MessageId"`
	Message     string   `json:"Message"`
	MessageArgs []string `json:"MessageArgs"`
	Severity    Health   `json:"Severity"`
	Timestamp   string   `json:"Timestamp,omitempty"`
}

// newStatusBody renders the status of the resource at uri.
func newStatusBody(uri string, s Status) statusBody {
	body := statusBody{State: s.State, Health: s.Health}
	for _, c := range s.Conditions {
		cond := conditionBody{
			MessageID: resourceEvents + "ResourceStatusChanged" + string(c.Severity), Message: c.Message,
			MessageArgs: []string{uri, string(c.Severity)}, Severity: c.Severity,
		}
		if !c.Since.IsZero() {
			cond.Timestamp = timestamp(c.Since)
		}
		body.Conditions = append(body.Conditions, cond)
	}
	return body
}

// optional maps the zero value to JSON null.
func optional[T comparable](v T) *T {
	var zero T
	if v == zero {
		return nil
	}
	return &v
}

// timestamp formats t for Redfish. The zero time gives "".
func timestamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}
