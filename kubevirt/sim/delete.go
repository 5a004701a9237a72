package sim

import (
	"encoding/json"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

func (a *api) delete(w http.ResponseWriter, q *request) error {
	opts, err := parseDeleteOptions(q)
	if err != nil {
		return err
	}
	if err := a.virt.AdmitDelete(q.typ, q.key()); err != nil {
		return err
	}
	o, gone, err := a.store.Delete(q.typ, q.key(), opts)
	if err != nil {
		return err
	}
	if !gone {
		return a.writeObject(w, q, http.StatusOK, o)
	}
	a.writeJSON(w, http.StatusOK, deletedStatus(q, o.Meta.UID))
	return nil
}

func deletedStatus(q *request, uid types.UID) *metav1.Status {
	return &metav1.Status{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Status"},
		Status:   metav1.StatusSuccess,
		Details:  &metav1.StatusDetails{Name: q.name, Group: q.group, Kind: q.resource, UID: uid},
	}
}

func (a *api) deleteCollection(w http.ResponseWriter, q *request) error {
	opts, err := parseDeleteOptions(q)
	if err != nil {
		return err
	}
	p, err := a.listPage(q)
	if err != nil {
		return err
	}
	for _, o := range p.objects {
		if err := a.virt.AdmitDelete(q.typ, o.Key()); err != nil {
			return err
		}
		if _, _, err := a.store.Delete(q.typ, o.Key(), opts); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	b, err := negotiateEncoder(q, a.store).encodeList(p)
	if err != nil {
		return err
	}
	a.writeBytes(w, http.StatusOK, b)
	return nil
}

func parseDeleteOptions(q *request) (metav1.DeleteOptions, error) {
	var opts metav1.DeleteOptions
	b, err := readJSON(q)
	if err != nil {
		return opts, err
	}
	if len(b) > 0 {
		if err := json.Unmarshal(b, &opts); err != nil {
			return opts, apierrors.NewBadRequest(err.Error())
		}
	}
	if q.dryRun() {
		opts.DryRun = q.query["dryRun"]
	}
	if p := metav1.DeletionPropagation(q.query.Get("propagationPolicy")); p != "" {
		opts.PropagationPolicy = &p
	}
	if q.query.Get("gracePeriodSeconds") != "" {
		seconds, err := intParam(q, "gracePeriodSeconds")
		if err != nil {
			return opts, err
		}
		opts.GracePeriodSeconds = &seconds
	}
	return opts, nil
}
