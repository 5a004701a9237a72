package preflight

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (f *Facts) secret(name, field string) reference {
	return reference{kind: "Secret", key: client.ObjectKey{Namespace: f.plane.Namespace, Name: name}, into: &corev1.Secret{}, field: field}
}

func (f *Facts) configMap(name, field string) reference {
	return reference{kind: "ConfigMap", key: client.ObjectKey{Namespace: f.plane.Namespace, Name: name}, into: &corev1.ConfigMap{}, field: field}
}

func (c *checker) checkUserData(ctx context.Context) (all Report, err error) {
	var checked []string
	for _, vm := range c.members {
		name := vmpolicy.UserDataSecretOf(vm)
		if name == "" || slices.Contains(checked, name) {
			continue
		}
		checked = append(checked, name)
		result, err := c.checkUserDataOf(ctx, vm.Name, name)
		if err != nil {
			return nil, err
		}
		if result.Status != Passed {
			all = append(all, c.about(vm, result))
		}
	}
	if checked == nil {
		return nil, nil
	}
	return all.orPassed("Each member's user data Secret exists."), nil
}

func (c *checker) checkUserDataOf(ctx context.Context, member, secretName string) (Result, error) {
	secret := c.secret(secretName, "spec.UserData.secretNames")
	result, err := c.get(ctx, secret)
	if err != nil {
		return result, err
	}
	var problem string
	switch {
	case result.Status == Passed:
		problem = vmpolicy.UserDataProblem(secretName, secret.into.(*corev1.Secret))
	case result.isMissing:
		problem = vmpolicy.UserDataProblem(secretName, nil)
	case result.Status == NotChecked:
		problem = c.reportedUserDataProblem(member, secretName)
	}
	if problem == "" {
		return result, nil
	}
	return missing("Member %s cannot start: %s.", member, problem).WithFix("put that member's user data into the Secret, or correct " + secret.field), nil
}

// reportedUserDataProblem returns what the controller has found, for a user who may not read the Secret.
func (f *Facts) reportedUserDataProblem(member, secretName string) string {
	existing := f.existingVM(member)
	if f.isReplaced(member) {
		existing = f.replacement.oldVM
	}
	isAboutAnotherSecret := existing != nil && vmpolicy.UserDataSecretOf(existing) != secretName
	i := slices.IndexFunc(f.plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == member })
	if isAboutAnotherSecret || i < 0 {
		return ""
	}
	return f.plane.Status.Members[i].UserDataProblem
}

// checkBMCSecrets checks the Secrets in spec.bmc.secretNames. A member's VM runs without its Secret, but no installer can
// reach it, so that counts as not starting.
func (c *checker) checkBMCSecrets(ctx context.Context) (all Report, err error) {
	names := c.plane.Spec.BMC.SecretNames
	if len(names) == 0 {
		return nil, nil
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		result, err := c.checkBMCSecret(ctx, name)
		if err != nil {
			return nil, err
		}
		if c.replacement != nil && name != vmpolicy.GivenBMCSecret(c.plane, c.replacement.Member) {
			result = result.unrelatedToStart()
		}
		if result.Status != Passed {
			all = append(all, result)
		}
	}
	return all.orPassed("Each member's BMC Secret is usable."), nil
}

func (c *checker) checkBMCSecret(ctx context.Context, name string) (Result, error) {
	secret := c.secret(name, "spec.bmc.secretNames")
	result, err := c.get(ctx, secret)
	if err != nil || result.Status != Passed {
		return result, err
	}
	if _, problem := vmpolicy.MemberLogin(secret.into.(*corev1.Secret)); problem != nil {
		result = missing("%s %v.", secret, problem).WithFix("correct that Secret")
	}
	return result, nil
}
