package redfish

import (
	"log/slog"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

type sessionService struct {
	head
	Enabled   bool       `json:"ServiceEnabled"`
	Status    statusBody `json:"Status"`
	Timeout   int        `json:"SessionTimeout"` // seconds
	Sessions  link       `json:"Sessions"`
	Writeable []string   `json:"@Redfish.WriteableProperties"`
}

func sessionServiceResource(req *request) (content, error) {
	return content{build: func() (resource, error) {
		return sessionService{
			head:    newHead(sessionServiceURI, schemaSessionService, "Session Service"),
			Enabled: true, Status: statusOK, Timeout: int(req.service.Sessions.Timeout() / time.Second), Sessions: link{sessionsURI},
			Writeable: sessionServiceWritable(new(*int64)).names(""),
		}, nil
	}}, nil
}

// patchSessionService sets the idle timeout of all sessions.
func patchSessionService(req *request) error {
	var seconds *int64
	return req.servePatch(sessionServiceWritable(&seconds), func() error {
		req.auditAttrs = append(req.auditAttrs, slog.Int64("seconds", *seconds))
		return req.service.Sessions.SetTimeout(req.r.Context(), time.Duration(*seconds)*time.Second)
	})
}

func sessionServiceWritable(seconds **int64) writable {
	return writable{"SessionTimeout": checkedSetter(seconds, MsgPropertyValueOutOfRange, isSessionTimeout)}
}

func isSessionTimeout(seconds int64) bool {
	return seconds >= int64(auth.MinSessionTimeout/time.Second) && seconds <= int64(auth.MaxSessionTimeout/time.Second)
}

type session struct {
	head
	UserName auth.UserName `json:"UserName"`
	Password *string       `json:"Password"` // write-only: always null
	Created  string        `json:"CreatedTime"`
	From     *string       `json:"ClientOriginIPAddress"`
	Type     string        `json:"SessionType"`
	Roles    []auth.Role   `json:"Roles,omitempty"`
}

func sessionURI(id auth.SessionID) string { return sessionsURI + "/" + string(id) }

// sessionResource shows the role only in the caller's own sessions.
func (req *request) sessionResource(s *auth.Session) session {
	body := session{
		head: newHead(sessionURI(s.ID), schemaSession, "Session of "+string(s.User)), UserName: s.User,
		Created: timestamp(s.Created), From: optional(s.From), Type: "Redfish",
	}
	if req.ownerOf(s) == req.principal.Owner() {
		body.Roles = []auth.Role{req.principal.Role}
	}
	return body
}

// sessionCollection lists the sessions that the caller may read.
func sessionCollection(req *request) (content, error) {
	return content{build: func() (resource, error) {
		var ids []auth.SessionID
		for _, s := range req.service.Sessions.List() {
			if ownerOrManager.allows(&req.principal, req.ownerOf(&s)) {
				ids = append(ids, s.ID)
			}
		}
		return newCollection(sessionsURI, schemaSessionCollection, "Sessions", linksTo(sessionsURI, ids)), nil
	}}, nil
}

func sessionByID(req *request) (content, error) {
	found, ok := req.session()
	if !ok {
		return content{}, ErrNotFound
	}
	return content{build: func() (resource, error) { return req.sessionResource(&found), nil }}, nil
}

func (req *request) session() (auth.Session, bool) {
	return req.service.Sessions.Find(auth.SessionID(req.vars["SessionId"]))
}

func sessionOwner(req *request) auth.Owner {
	found, _ := req.session()
	return req.ownerOf(&found)
}

// ownerOf returns a session's owner. Callers always own their current session, even if its grants have changed.
func (req *request) ownerOf(s *auth.Session) auth.Owner {
	if s.ID == req.principal.Session && s.ID != "" {
		return req.principal.Owner()
	}
	return s.Owner
}

// createSession logs in with the credentials in the body only.
func createSession(req *request) error {
	var name, password *string
	unused := valueSetter(new(*string))
	w := writable{"UserName": valueSetter(&name), "Password": valueSetter(&password), "Context": unused, "SessionType": unused}
	if err := req.parseCreate(w, "UserName", "Password"); err != nil {
		return err
	}
	opened, err := req.service.Authenticator.LogIn(req.r, *name, *password)
	if err != nil {
		return err
	}
	req.principal = opened.Who
	var info []Message
	if req.principal.MustChangePassword {
		info = append(info, newMessage(MsgPasswordChangeRequired, []string{accountURI(req.principal.User)}))
	}
	req.Header()["X-Auth-Token"] = []string{opened.Token}
	return req.sendCreated(sessionURI(opened.Session.ID), req.sessionResource(&opened.Session), info)
}

// deleteSession logs out.
func deleteSession(req *request) error {
	found, ok := req.session()
	if !ok {
		return ErrNotFound
	}
	if err := req.service.Sessions.Close(req.r.Context(), found.ID); err != nil {
		return err
	}
	req.sendNoContent()
	return nil
}
