package redfish

import (
	"net/http"
	"slices"
)

// parseCreate reads a POST body, rejecting missing and unknown properties (DSP0266, section "Create (POST)").
func (req *request) parseCreate(w writable, required ...string) error {
	body, err := req.readBody()
	if err != nil {
		return err
	}
	if body == nil {
		return &Error{Status: http.StatusBadRequest, Message: MsgUnrecognizedRequestBody}
	}
	p := bodyParser{writable: w}
	if err := p.parseObject("", body, nil); err != nil {
		return err
	}
	for _, name := range required {
		if !slices.Contains(p.set, name) {
			return &Error{Status: http.StatusBadRequest, Message: MsgCreateFailedMissing, Args: []string{name}, Related: []string{"#/" + name}}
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
