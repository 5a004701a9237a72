package install

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Workload is the Deployment of the server or the controller.
type Workload struct {
	appsv1.Deployment
	// Index is the position of our container among any sidecars.
	Index int

	reader client.Reader
}

// ReadWorkload returns nil if the Deployment does not exist.
func ReadWorkload(ctx context.Context, c client.Reader, namespace, name string) (*Workload, error) {
	w := &Workload{reader: c}
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &w.Deployment); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	w.Index = max(0, slices.IndexFunc(w.Pod().Containers, func(c corev1.Container) bool { return c.Name == ServerName || c.Name == "controller" }))
	return w, nil
}

// get reads an object of the workload's namespace.
func (w *Workload) get(ctx context.Context, name string, into client.Object) error {
	return w.reader.Get(ctx, client.ObjectKey{Namespace: w.Namespace, Name: name}, into)
}

// Pod returns the template of the pods.
func (w *Workload) Pod() *corev1.PodSpec { return &w.Spec.Template.Spec }

// Container returns our container.
func (w *Workload) Container() *corev1.Container { return &w.Pod().Containers[w.Index] }

// ServiceAccount returns the name of the pods' account.
func (w *Workload) ServiceAccount() string { return cmp.Or(w.Pod().ServiceAccountName, "default") }

// Flag returns the last value of a flag, or "".
func (w *Workload) Flag(name string) string {
	values := w.Flags(name)
	if len(values) == 0 {
		return ""
	}
	return values[len(values)-1]
}

// Flags returns all values of a flag, which may have one dash.
func (w *Workload) Flags(name string) (values []string) {
	args := slices.Concat(w.Container().Command, w.Container().Args)
	for i, arg := range args {
		switch key, text, inline := strings.Cut(arg, "="); {
		case key != "--"+name && key != "-"+name:
		case inline:
			values = append(values, text)
		case i+1 < len(args):
			values = append(values, args[i+1])
		}
	}
	return values
}

// ControllerIdentity returns the installed controller as the API server authenticates it.
func ControllerIdentity(ctx context.Context, c client.Reader) (user string, groups []string, err error) {
	location, err := Locate(ctx, c)
	var controller *Workload
	if err == nil && location.Namespace != "" {
		controller, err = ReadWorkload(ctx, c, location.Namespace, ControllerName)
	}
	if controller == nil {
		return "", nil, cmp.Or(err, errors.New("the controller's Deployment was not found"))
	}
	user, groups = Identity(controller.Namespace, controller.ServiceAccount())
	return user, groups, nil
}

// Identity returns a ServiceAccount as the API server authenticates it.
func Identity(namespace, account string) (user string, groups []string) {
	return "system:serviceaccount:" + namespace + ":" + account, []string{"system:serviceaccounts", "system:serviceaccounts:" + namespace, "system:authenticated"}
}
