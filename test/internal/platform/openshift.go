package platform

import (
	"context"
	"errors"
	"reflect"

	registrationv1 "k8s.io/api/admissionregistration/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

const virtController = "system:serviceaccount:kubevirt:kubevirt-controller"

// requireLauncherSCC follows pkg/securitycontextconstraints/sccadmission/admission.go in openshift/apiserver-library-go, which
// checks every change of a pod's spec against the SCCs of the caller and of the pod's service account. Only KubeVirt's own
// SCC admits a launcher, and KubeVirt grants it to virt-controller.
var requireLauncherSCC = newRule("pods", func(ctx context.Context, c *cluster, r *review[corev1.Pod]) error {
	isLauncher := r.old.Labels[kubevirtv1.AppLabel] == "virt-launcher"
	if !isLauncher || r.UserInfo.Username == virtController || reflect.DeepEqual(r.object.Spec, r.old.Spec) {
		return nil
	}
	access := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
		User: r.UserInfo.Username, Groups: r.UserInfo.Groups,
		ResourceAttributes: &authorizationv1.ResourceAttributes{
			Namespace: r.Namespace, Verb: "use", Group: "security.openshift.io", Resource: "securitycontextconstraints", Name: "kubevirt-controller",
		},
	}}
	if err := c.Create(ctx, access); err != nil || access.Status.Allowed {
		return err
	}
	return errors.New("unable to validate against any security context constraint")
}, registrationv1.Update)
