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
