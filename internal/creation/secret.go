package creation

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/userdata"
)

func (r *Request) secret(name, field string) reference {
	return reference{kind: "Secret", key: client.ObjectKey{Namespace: r.Plane.Namespace, Name: name}, into: &corev1.Secret{}, field: field}
}

func (r *Request) configMap(name, field string) reference {
	return reference{kind: "ConfigMap", key: client.ObjectKey{Namespace: r.Plane.Namespace, Name: name}, into: &corev1.ConfigMap{}, field: field}
}

func (c *checker) checkUserData(ctx context.Context) (all Results, err error) {
	var checked []string
	for _, vm := range c.Desired {
		name := userdata.SecretOf(vm)
		if name == "" || slices.Contains(checked, name) {
			continue
		}
		checked = append(checked, name)
		result, err := c.checkUserDataOf(ctx, vm.Name, name)
		if err != nil {
			return nil, err
		}
		if result.Severity != Fine {
			all = append(all, result)
		}
	}
	if checked == nil {
		return nil, nil
	}
	return all.orFine("each member's user data Secret exists"), nil
}

func (c *checker) checkUserDataOf(ctx context.Context, member, secretName string) (Result, error) {
	secret := c.secret(secretName, "spec.userData.secretNames")
	result, err := c.get(ctx, secret)
	if err != nil {
		return result, err
	}
	var problem string
	switch result.Severity {
	case Fine:
		problem = userdata.Problem(secretName, secret.into.(*corev1.Secret))
	case Missing:
		problem = userdata.Problem(secretName, nil)
	case Unchecked:
		problem = c.reportedUserDataProblem(member, secretName)
	default:
	}
	if problem == "" {
		return result, nil
	}
	return Missing.because("member %s cannot start: %s", member, problem).withFix("put that member's user data into the Secret, or correct " + secret.field), nil
}

// reportedUserDataProblem returns what the controller has found, for a user who may not read the Secret.
func (r *Request) reportedUserDataProblem(member, secretName string) string {
	existing := r.findExisting(member)
	isAboutAnotherSecret := existing != nil && userdata.SecretOf(existing) != secretName
	i := slices.IndexFunc(r.Plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == member })
	if isAboutAnotherSecret || i < 0 {
		return ""
	}
	return r.Plane.Status.Members[i].UserDataProblem
}

// CheckBMCSecrets checks the Secrets in spec.bmc.secretNames. A member starts without them, but no installer can reach it.
func (r *Request) CheckBMCSecrets(ctx context.Context, reader client.Reader) (all Results, err error) {
	names := r.Plane.Spec.BMC.SecretNames
	if len(names) == 0 {
		return nil, nil
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		secret := r.secret(name, "spec.bmc.secretNames")
		result, err := newChecker(reader, r).get(ctx, secret)
		if err != nil {
			return nil, err
		}
		if result.Severity != Fine {
			all = append(all, result)
		} else if _, err := bmc.MemberLogin(secret.into.(*corev1.Secret)); err != nil {
			all = append(all, Missing.because("%s %v", secret, err).withFix("correct that Secret"))
		}
	}
	return all.orFine("each member's BMC Secret is usable").of(CheckBMCSecrets), nil
}
