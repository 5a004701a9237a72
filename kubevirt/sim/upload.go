package sim

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"

	uploadv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/upload/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

const (
	// uploadPath belongs to CDI's upload proxy, which shares the API server's port and certificate.
	uploadPath          = "/v1beta1/upload"
	uploadTokenLifetime = 5 * time.Minute
)

type uploadTokens struct {
	mu     sync.Mutex
	grants map[string]uploadGrant
}

type uploadGrant struct {
	volume  store.Key
	expires time.Time
}

func (u *uploadTokens) issue(volume store.Key, now time.Time) string {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.grants == nil {
		u.grants = map[string]uploadGrant{}
	}
	maps.DeleteFunc(u.grants, func(_ string, g uploadGrant) bool { return now.After(g.expires) })
	token := rand.Text()
	u.grants[token] = uploadGrant{volume: volume, expires: now.Add(uploadTokenLifetime)}
	return token
}

func (u *uploadTokens) volumeOf(token string, now time.Time) (store.Key, bool) {
	u.mu.Lock()
	defer u.mu.Unlock()
	grant := u.grants[token]
	return grant.volume, now.Before(grant.expires)
}

// uploadTokenRequest, like CDI, does not check that the PVC exists.
func (a *api) uploadTokenRequest(q *request, b []byte) (any, error) {
	var r uploadv1beta1.UploadTokenRequest
	if err := json.Unmarshal(b, &r); err != nil {
		return nil, err
	}
	r.Status.Token = a.uploads.issue(store.Key{Namespace: q.namespace, Name: r.Spec.PvcName}, a.wallClock.Now())
	return &r, nil
}

// serveUpload answers with the status codes of CDI's upload proxy and upload server.
func (a *api) serveUpload(w http.ResponseWriter, r *http.Request) {
	token, hasToken := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
	volume, valid := a.uploads.volumeOf(token, a.wallClock.Now())
	switch {
	case !hasToken:
		w.WriteHeader(http.StatusBadRequest)
	case !valid:
		w.WriteHeader(http.StatusUnauthorized)
	case r.Method != http.MethodPost:
		w.WriteHeader(http.StatusNotFound)
	default:
		writeUploadResult(w, a.virt.Upload(volume, r.Body))
	}
}

func writeUploadResult(w http.ResponseWriter, err error) {
	switch {
	case errors.Is(err, virt.ErrNotUploadReady):
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	case errors.Is(err, importer.ErrTooSmall):
		http.Error(w, "Saving stream failed: effective image size is larger than the reported available storage", http.StatusBadRequest)
	case errors.Is(err, context.Canceled): // the pod has gone with its volume
		w.WriteHeader(http.StatusBadGateway)
	case err != nil:
		http.Error(w, "Saving stream failed: "+err.Error(), http.StatusInternalServerError)
	}
}
