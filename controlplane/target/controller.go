package target

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// workers is high so that unresponsive targets do not delay the others.
const workers = 16

// AddTo makes the leader poll each configured target at its interval. A poll reads the Secret once and writes each
// changed verdict.
func AddTo(mgr manager.Manager, now func() time.Time, logger *slog.Logger) error {
	secretChanged := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.GetAnnotations()[markers.TargetSecret] != e.ObjectNew.GetAnnotations()[markers.TargetSecret]
	}}
	return builder.ControllerManagedBy(mgr).Named("target").WithOptions(controller.Options{MaxConcurrentReconciles: workers}).
		For(&v1alpha1.VirtualizedControlPlane{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&kubevirtv1.VirtualMachine{}, hosting.EnqueueGroup, builder.WithPredicates(predicate.Or(secretChanged, predicate.LabelChangedPredicate{}))).
		Complete(&reconciler{client: mgr.GetClient(), live: mgr.GetAPIReader(), now: now, logger: logger})
}

type reconciler struct {
	client client.Client
	live   client.Reader
	now    func() time.Time
	logger *slog.Logger
}

// Reconcile implements [reconcile.Reconciler].
func (r *reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	objects, err := hosting.Read(ctx, r.client, request.NamespacedName)
	if err != nil {
		return reconcile.Result{}, err
	}
	group := quorum.Observe(objects, r.now())
	if group.Target == nil {
		for i := range objects.Machines {
			err = errors.Join(err, hosting.Annotate(ctx, r.client, &objects.Machines[i], map[string]string{markers.TargetHealth: ""}))
		}
		return reconcile.Result{}, err
	}
	state, queryErr := r.queryTarget(ctx, group)
	if ctx.Err() != nil {
		return reconcile.Result{}, ctx.Err()
	}
	machines := machinesOf(group)
	for i, m := range group.Members {
		verdict := quorum.Verdict{Version: quorum.VerdictVersion, Instance: m.Instance}
		if queryErr != nil {
			verdict.Problem = queryErr.Error()
		} else if verdict.Problem = state.verdict(machines[i]); objects.Surplus(m) && state.hasLeftEtcd(machines[i], machines) {
			verdict.Left = objects.Plane.Generation
		}
		r.storeVerdict(ctx, m, verdict, errors.Unwrap(queryErr))
	}
	return reconcile.Result{RequeueAfter: max(time.Second, group.Target.Interval.Value())}, nil
}

func (r *reconciler) queryTarget(ctx context.Context, group *quorum.Group) (*snapshot, error) {
	name := group.Target.SecretName
	if strings.Contains(name, "/") {
		return nil, errors.New("the target kubeconfig Secret must be in the same namespace")
	}
	var secret corev1.Secret
	if err := r.live.Get(ctx, client.ObjectKey{Namespace: group.Namespace, Name: name}, &secret); err != nil {
		return nil, &queryError{text: fmt.Sprintf("failed to read target kubeconfig Secret %s (%s)", name, apierrors.ReasonForError(err)), cause: err}
	}
	cluster, err := connect(secret.Data["kubeconfig"])
	if err != nil {
		return nil, fmt.Errorf("invalid target kubeconfig Secret %s: %w", name, err)
	}
	return cluster.readState(ctx)
}

// storeVerdict writes a changed verdict. A failed write is retried by the next poll, without backoff.
func (r *reconciler) storeVerdict(ctx context.Context, m *quorum.Member, verdict quorum.Verdict, cause error) {
	previous := quorum.VerdictOf(m.VM)
	previous.Since = time.Time{}
	if m.VM == nil || previous == verdict {
		return
	}
	verdict.Since = r.now().UTC().Truncate(time.Second)
	text, err := json.Marshal(verdict)
	if err == nil {
		err = hosting.Annotate(ctx, r.client, m.VM, map[string]string{markers.TargetHealth: string(text)})
	}
	if err != nil {
		r.logger.Warn("failed to store target health", "namespace", m.VM.Namespace, "member", m.Name, "err", err)
		return
	}
	r.logger.Info("target health changed", "namespace", m.VM.Namespace, "member", m.Name, "problem", verdict.Problem, "err", cause)
}

func machinesOf(group *quorum.Group) []machine {
	all := make([]machine, len(group.Members))
	for i, m := range group.Members {
		all[i].name = m.Name
		if m.VM != nil && m.VM.Spec.Template != nil && m.VM.Spec.Template.Spec.Domain.Firmware != nil {
			all[i].uuid = string(m.VM.Spec.Template.Spec.Domain.Firmware.UUID)
		}
	}
	return all
}
