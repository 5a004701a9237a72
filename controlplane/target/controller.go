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

// atOnce is how many targets are asked at a time: those that do not answer are not to hold up the others.
const atOnce = 16

// AddTo has the leader ask each target for which there is a kubeconfig, at its interval. Each time takes one read of the
// Secret, and a write for each member whose verdict has changed.
func AddTo(mgr manager.Manager, now func() time.Time, logger *slog.Logger) error {
	named := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.GetAnnotations()[markers.TargetSecret] != e.ObjectNew.GetAnnotations()[markers.TargetSecret]
	}}
	return builder.ControllerManagedBy(mgr).Named("target").WithOptions(controller.Options{MaxConcurrentReconciles: atOnce}).
		For(&v1alpha1.VirtualizedControlPlane{}, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&kubevirtv1.VirtualMachine{}, hosting.EnqueueGroup, builder.WithPredicates(predicate.Or(named, predicate.LabelChangedPredicate{}))).
		Complete(&reconciler{client: mgr.GetClient(), live: mgr.GetAPIReader(), now: now, logger: logger})
}

type reconciler struct {
	client client.Client
	live   client.Reader
	now    func() time.Time
	logger *slog.Logger
}

// Reconcile is part of [reconcile.Reconciler].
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
	said, unasked := r.ask(ctx, group)
	if ctx.Err() != nil {
		return reconcile.Result{}, ctx.Err()
	}
	machines := machinesOf(group)
	for i, m := range group.Members {
		verdict := quorum.Verdict{Version: quorum.VerdictVersion, Instance: m.Instance}
		if unasked != nil {
			verdict.Problem = unasked.Error()
		} else if verdict.Problem = said.verdict(machines[i]); objects.Surplus(m) && said.left(machines[i], machines) {
			verdict.Left = objects.Plane.Generation
		}
		r.note(ctx, m, verdict, errors.Unwrap(unasked))
	}
	return reconcile.Result{RequeueAfter: max(time.Second, group.Target.Interval.Value())}, nil
}

func (r *reconciler) ask(ctx context.Context, group *quorum.Group) (*answer, error) {
	name := group.Target.SecretName
	if strings.Contains(name, "/") {
		return nil, errors.New("the Secret with the target's kubeconfig has to be one of this namespace")
	}
	var secret corev1.Secret
	if err := r.live.Get(ctx, client.ObjectKey{Namespace: group.Namespace, Name: name}, &secret); err != nil {
		return nil, &failure{text: fmt.Sprintf("the target's Secret %s cannot be read (%s)", name, apierrors.ReasonForError(err)), cause: err}
	}
	cluster, err := connect(secret.Data["kubeconfig"])
	if err != nil {
		return nil, fmt.Errorf("the target's Secret %s: %w", name, err)
	}
	return cluster.ask(ctx)
}

// note writes a verdict that is new. A write that fails is tried again with the next look, not with a growing delay.
func (r *reconciler) note(ctx context.Context, m *quorum.Member, verdict quorum.Verdict, cause error) {
	was := quorum.VerdictOf(m.VM)
	was.Since = time.Time{}
	if m.VM == nil || was == verdict {
		return
	}
	verdict.Since = r.now().UTC().Truncate(time.Second)
	text, err := json.Marshal(verdict)
	if err == nil {
		err = hosting.Annotate(ctx, r.client, m.VM, map[string]string{markers.TargetHealth: string(text)})
	}
	if err != nil {
		r.logger.Warn("what a target says could not be noted", "namespace", m.VM.Namespace, "member", m.Name, "err", err)
		return
	}
	r.logger.Info("what a target says", "namespace", m.VM.Namespace, "member", m.Name, "problem", verdict.Problem, "err", cause)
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
