package redfish

import (
	"context"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// route is a URI pattern and its handlers.
type route struct {
	path string
	// schema is the type of the resource, or of an action's resource. It selects the privileges.
	schema schema
	// get serves GET and HEAD. It is nil for an action.
	get reader
	// raw serves GET and HEAD for non-resources, such as a task monitor.
	raw handler
	// media lists the acceptable media types; default JSON.
	media []string
	post  handler
	// patch requires get, for the ETag.
	patch  handler
	remove handler
	// reportsPower is true if the resource has the PowerState of a VM.
	reportsPower bool
	// owner is nil for resources without one.
	owner func(req *request) auth.Owner
	// store, if set, returns the store that holds the resource.
	store func(s *Service) auth.Refresher

	rules *accessRules // derived from schema
	allow []string     // the Allow header, derived from the handlers
}

// reader locates a resource and must check that the caller may see it.
type reader func(req *request) (content, error)

// handler writes its own response.
type handler func(req *request) error

// writeTimeout covers all API calls of a write, so that clients get an error before they time out.
const writeTimeout = 12 * time.Second

var knownMethods = map[string]bool{
	http.MethodGet: true, http.MethodHead: true, http.MethodPost: true, http.MethodPatch: true,
	http.MethodPut: true, http.MethodDelete: true, http.MethodOptions: true, http.MethodTrace: true, http.MethodConnect: true,
}

// ServeHTTP is never called. The router, which only matches, requires an http.Handler.
func (rt *route) ServeHTTP(http.ResponseWriter, *http.Request) {}

func (rt *route) serve(req *request) error {
	switch method := req.r.Method; {
	case method == http.MethodGet || method == http.MethodHead:
		return rt.serveRead(req)
	case method == http.MethodPost && rt.post != nil:
		return rt.serveWrite(req, rt.rules.post, rt.post)
	case method == http.MethodPatch && rt.patch != nil:
		return rt.serveWrite(req, rt.rules.patch, rt.patch)
	case method == http.MethodDelete && rt.remove != nil:
		return rt.serveWrite(req, rt.rules.remove, rt.remove)
	}
	return rt.rejectMethod(req)
}

// rejectMethod rejects an unsupported method. A 404 takes precedence.
func (rt *route) rejectMethod(req *request) error {
	if err := rt.checkExists(req); err != nil {
		return err
	}
	status := http.StatusNotImplemented
	if knownMethods[req.r.Method] {
		status = http.StatusMethodNotAllowed
	}
	return &Error{Status: status, Message: MsgOperationNotAllowed}
}

// serveWrite authorizes a write and runs it with a deadline. A client disconnect does not cancel it.
func (rt *route) serveWrite(req *request, rule accessRule, handle handler) error {
	req.auditAction()
	if rule != public && req.principal.Session == "" { // a browser never adds a session token by itself
		if err := req.checkOrigin(); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(req.r.Context()), writeTimeout)
	defer cancel()
	ctx, req.writes = audit.TrackWrites(ctx)
	req.r = req.r.WithContext(ctx)
	if err := rt.refreshStore(req); err != nil {
		return err
	}
	if rule != public && !rule.allows(&req.principal, rt.ownerOf(req)) {
		if err := rt.checkExists(req); err != nil {
			return err
		}
		return rule.forbiddenError(&req.principal)
	}
	switch {
	case req.queryErr != nil:
		return req.queryErr
	case req.query != nil:
		return &Error{Status: http.StatusBadRequest, Message: MsgQueryNotSupportedOnOperation}
	}
	req.readsLive = req.r.Method == http.MethodPatch
	return handle(req)
}

// refreshStore catches up with other replicas before a PATCH, and before a write to a resource that is not cached.
func (rt *route) refreshStore(req *request) error {
	if rt.store == nil || req.r.Method != http.MethodPatch && rt.checkExists(req) == nil {
		return nil
	}
	return rt.store(req.service).Refresh(req.r.Context())
}

func (rt *route) ownerOf(req *request) auth.Owner {
	if rt.owner == nil {
		return ""
	}
	return rt.owner(req)
}

// checkExists returns ErrNotFound for an absent or hidden resource, so that a 403 or 405 cannot reveal it.
func (rt *route) checkExists(req *request) error {
	var err error
	if rt.get != nil {
		_, err = rt.load(req)
	} else if req.vars["SystemId"] != "" {
		_, err = req.machine()
	} else if id := req.vars["TaskId"]; id != "" && req.r.Method == http.MethodDelete {
		_, err = req.task(TaskID(id))
	}
	return err
}

// load returns the rendered resource, or ErrNotFound if the caller may not read it.
func (rt *route) load(req *request) (*response, error) {
	if rt.owner != nil && !rt.rules.get.allows(&req.principal, rt.owner(req)) {
		return nil, ErrNotFound
	}
	source, err := rt.get(req)
	if err != nil {
		return nil, err
	}
	resp, err := req.service.responses.getSelected(source, req.excerpter)
	if err != nil {
		return nil, err
	}
	return req.redactFor(resp)
}

func (rt *route) serveRead(req *request) error {
	if req.r.ContentLength != 0 {
		// HTTP/2 clients treat a response sent before the end of the body as a stream error.
		_, _ = io.Copy(io.Discard, http.MaxBytesReader(req.ResponseWriter, req.r.Body, maxBody))
	}
	if req.queryErr != nil {
		return req.queryErr
	}
	if err := rt.checkAccept(req); err != nil {
		return err
	}
	if rt.raw != nil {
		if req.query != nil {
			return &Error{Status: http.StatusBadRequest, Message: MsgQueryNotSupportedOnRes}
		}
		return rt.raw(req)
	}
	if rt.get == nil {
		return rt.rejectMethod(req)
	}
	req.confirmsOff = true
	resp, err := rt.load(req)
	if err != nil {
		return err
	}
	if req.query != nil {
		return req.serveQuery(resp)
	}
	req.sendResponse(resp)
	return nil
}

// sendResponse sends a rendered resource, or 304 if the ETag matches.
func (req *request) sendResponse(resp *response) {
	header := req.Header()
	header["Etag"] = resp.etag
	header["Allow"] = req.route.allow
	header["Link"] = resp.link
	if sent := req.r.Header["If-None-Match"]; sent != nil && matchesETag(sent, resp.etag[0]) {
		req.WriteHeader(http.StatusNotModified)
		return
	}
	header["Content-Type"] = headerJSON
	body := req.encodeBody(resp)
	req.WriteHeader(http.StatusOK)
	if req.r.Method != http.MethodHead {
		req.bytes, _ = writeCoalesced(req.ResponseWriter, req.r, body) // fails only if the client is gone
	}
}

func (rt *route) allowHeader() []string {
	var methods []string
	if rt.get != nil || rt.raw != nil {
		methods = append(methods, "GET", "HEAD")
	}
	if rt.post != nil {
		methods = append(methods, "POST")
	}
	if rt.patch != nil {
		methods = append(methods, "PATCH")
	}
	if rt.remove != nil {
		methods = append(methods, "DELETE")
	}
	return []string{strings.Join(methods, ", ")}
}
