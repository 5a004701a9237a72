package doctor

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// readConfiguration loads the configuration as the server does. It is nil unless it is valid.
func (in *installation) readConfiguration(ctx context.Context) (*config.Config, report) {
	env, err := in.server.ReadEnvironment(ctx)
	if err != nil {
		return nil, in.notChecked(err)
	}
	switch f, err := in.server.FindConfiguration(ctx, env); {
	case errors.Is(err, install.ErrNotMounted):
		return nil, report{notMounted("The configuration file")}
	case err != nil:
		return nil, in.notChecked(err)
	case f.Content == nil:
		return nil, report{failed.Because("The configuration, %s, does not exist.", f).
			WithFix("upgrade the Helm release, or create it from a config.yaml that passes: kubevirt-redfish config check config.yaml")}
	default:
		return in.parseConfiguration(ctx, f, env)
	}
}

func (in *installation) parseConfiguration(ctx context.Context, f install.File, env map[string]string) (*config.Config, report) {
	c, warnings, err := install.ConfigSource(env).Parse(f.Content)
	problems, _ := errors.AsType[config.Problems](err)
	var r report
	for _, p := range problems {
		r = append(r, in.describeProblem(failed, p, f))
	}
	for _, p := range warnings {
		r = append(r, in.describeProblem(warning, p, f))
	}
	if c != nil {
		r = append(r, in.checkPasswordFiles(ctx, c.Authentication.Users)...)
	}
	return c, orPassed(r, "The configuration in %s is valid.", f)
}

func (in *installation) checkPasswordFiles(ctx context.Context, users []config.User) (r report) {
	for _, user := range users {
		if user.Password.File == "" {
			continue
		}
		f, err := in.server.ReadFile(ctx, user.Password.File)
		switch text, _ := inputfile.Secret(bytes.NewReader(f.Content)); { // empty if it is unusable
		case errors.Is(err, install.ErrNotMounted):
			r = append(r, notMounted("The password file of user "+user.Username))
		case err != nil:
			r = append(r, in.notChecked(err)...)
		case text == "" || auth.IsHash(text):
			r = append(r, failed.Because("The password file of user %s is missing, empty or a hash.", user.Username).WithFix("store the password in "+f.String()))
		}
	}
	return r
}

// describeProblem withholds the text of problems that can quote part of a password: syntax errors, and most of those of users.
func (in *installation) describeProblem(status preflight.Status, p config.Problem, f install.File) result {
	withheld := fmt.Sprintf("correct %s; for details, which can quote a password, run: %s | kubevirt-redfish config check -", f, f.PrintCommand(in.namespace))
	switch {
	case p.Path == "":
		return status.Because("The configuration is not a single valid YAML mapping.").WithFix(withheld)
	case strings.HasPrefix(p.Path, "authentication") && !p.HasNoSecret:
		return status.Because("The section authentication has a problem in line %d.", p.Line).WithFix(withheld)
	case strings.HasPrefix(p.Path, "KUBEVIRT_REDFISH_"): // the value may come from a Secret
		return status.Because("The variable %s has an unusable value.", p.Path).WithFix("correct it in the environment of Deployment " + serverName)
	}
	return status.Because("%s.", p).WithFix(fmt.Sprintf("correct %s in %s", p.Path, f))
}

func (in *installation) checkConfiguration(context.Context) report { return in.configResults }

func (in *installation) checkChassis(ctx context.Context) (r report) {
	switch {
	case len(in.config.Chassis) > 0:
	case in.controllerErr != nil:
		return in.notChecked(in.controllerErr)
	case in.controller != nil:
		return report{passed.Because("There is no chassis, so the server exposes only the members of control planes.")}
	default:
		return report{warning.Because("There is no chassis, so the server exposes no VM.").WithFix("add one to the configuration, or a namespace to the chart's value namespaces")}
	}
	exposure := in.config.Exposure()
	for _, namespace := range exposure.Namespaces() {
		chassis := slices.DeleteFunc(slices.Clone(exposure.Chassis()), func(c auth.Chassis) bool { return c.Namespace != namespace })
		r = append(r, in.checkChassisOf(ctx, namespace, chassis)...)
	}
	return orPassed(r, "Each chassis selects a VM.")
}

func (in *installation) checkChassisOf(ctx context.Context, namespace string, chassis []auth.Chassis) (r report) {
	vms, err := in.listMetadata(ctx, kubevirtv1.GroupVersion.WithKind("VirtualMachineList"), namespace)
	if err == nil && len(vms) == 0 {
		err = in.client.Get(ctx, client.ObjectKey{Name: namespace}, &corev1.Namespace{})
	}
	if isAbsent(err) {
		return report{failed.Because("Namespace %s of chassis %s does not exist.", namespace, chassis[0].Name).
			WithFix("correct the chassis' namespace, or run: kubectl create namespace " + namespace)}
	} else if err != nil {
		return in.notChecked(err)
	}
	for _, c := range chassis {
		if !slices.ContainsFunc(vms, func(vm metav1.PartialObjectMetadata) bool { return c.Selects(namespace, vm.Name, vm.Labels) }) {
			r = append(r, warning.Because("Chassis %s selects none of the VMs in namespace %s.", c.Name, namespace).WithFix(selectorFix(&c)))
		}
	}
	return r
}

func selectorFix(c *auth.Chassis) string {
	selector, err := labels.ValidatedSelectorFromSet(c.Labels)
	if err != nil || selector.Empty() || len(c.Names) > 0 {
		return "create its VMs, or correct its vm_selector"
	}
	return fmt.Sprintf("for each VM to expose, run: kubectl label vm NAME -n %s %s", c.Namespace, strings.ReplaceAll(selector.String(), ",", " "))
}

// notMounted is no failure, because another kind of volume or the image may have the file.
func notMounted(what string) result {
	return preflight.NotChecked.Because("%s is not in a mounted Secret or ConfigMap.", what).WithFix("correct its path, or mount it in Deployment " + serverName)
}
