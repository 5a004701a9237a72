package redfish

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
)

// descriptive lists properties that clients give a new resource, but that the service assigns or has no use for.
var descriptive = []string{"Id", "Name", "Description", "Links", "Oem"}

// parseCreate reads a POST body (DSP0266, section "Create (POST)"). It skips descriptive properties and empty optional
// ones. Unlike a PATCH it rejects unknown ones, which may have been meant to restrict the new resource.
func (req *request) parseCreate(w writable, required ...string) error {
	body, err := req.readBody()
	if err != nil {
		return err
	}
	if body == nil {
		return &Error{Status: http.StatusBadRequest, Message: MsgUnrecognizedRequestBody}
	}
	maps.DeleteFunc(body, func(name string, value json.RawMessage) bool {
		return isEmpty(value) && !slices.Contains(required, name) || slices.Contains(descriptive, name) && !w.hasChildren(name)
	})
	p := bodyParser{writable: w}
	if err := p.parseObject("", body, nil); err != nil {
		return err
	}
	for _, name := range required {
		if !slices.Contains(p.set, name) {
			return property{path: name}.error(MsgCreateFailedMissing, "The required properties are: "+strings.Join(required, ", ")+".")
		}
	}
	return nil
}

func (req *request) sendCreated(uri string, res resource, info []Message) error {
	resp, err := render(content{build: func() (resource, error) { return res, nil }})
	if err != nil {
		return err
	}
	req.Header()["Location"] = []string{uri}
	req.sendChanged(http.StatusCreated, resp, info)
	return nil
}
