package doctor

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// running is what is known of a pod's program. Its version is empty if nothing is.
type running struct {
	version string
	// isFromTag is true if the log no longer begins with the version, or cannot be read. The image's tag then stands in.
	isFromTag bool
}

func (r running) String() string {
	switch {
	case r.version == "":
		return "an unknown version"
	case r.isFromTag:
		return "an image with the tag " + r.version
	default:
		return r.version
	}
}

// logReader returns the beginning of a container's log.
type logReader func(ctx context.Context, pod *corev1.Pod, container string) ([]byte, error)

func newLogReader(cluster *rest.Config) logReader {
	const startBytes = 64 << 10
	return func(ctx context.Context, pod *corev1.Pod, container string) ([]byte, error) {
		api, err := kubernetes.NewForConfig(cluster)
		if err != nil {
			return nil, err
		}
		options := &corev1.PodLogOptions{Container: container, LimitBytes: new(int64(startBytes))}
		return api.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, options).DoRaw(ctx)
	}
}

// checkVersions finds an upgrade that has left old pods, as when the new image has the old one's tag.
func (in *installation) checkVersions(ctx context.Context) report {
	var all []running
	var clauses []string
	for _, w := range []*install.Workload{in.server, in.controller} {
		if w == nil {
			continue
		}
		programs, err := in.readPrograms(ctx, w)
		if err != nil {
			return in.notChecked(err)
		}
		if len(programs) > 0 {
			clauses = append(clauses, fmt.Sprintf("Deployment %s runs %s", w.Name, strings.Join(distinct(programs, running.String), " and ")))
		}
		all = append(all, programs...)
	}
	if len(all) == 0 { // the checks of the Deployments report that
		return nil
	}
	return report{in.judgeVersions(all, fmt.Sprintf("%s, and this command is %s", strings.Join(clauses, ", "), in.version))}
}

func (in *installation) judgeVersions(all []running, versions string) result {
	const fix = "build the image and the command from one checkout with make push build, put the tag that it prints into values.yaml, and run helm upgrade"
	hasOtherVersion := func(r running) bool { return r.version != "" && r.version != in.version }
	switch {
	case slices.ContainsFunc(all, hasOtherVersion):
		return warning.Because("The versions differ: %s.", versions).WithFix(fix)
	case slices.ContainsFunc(all, func(r running) bool { return r.version == "" }):
		return preflight.NotChecked.Because("%s.", versions).WithFix("restart the pods, which log their version when they start, and run doctor with permission to read their logs")
	default:
		return passed.Because("%s.", versions)
	}
}

// readPrograms returns what the running pods of a Deployment run.
func (in *installation) readPrograms(ctx context.Context, w *install.Workload) (programs []running, err error) {
	var pods corev1.PodList
	selector := ptr.Deref(w.Spec.Selector, metav1.LabelSelector{})
	if err := in.client.List(ctx, &pods, client.InNamespace(w.Namespace), client.MatchingLabels(selector.MatchLabels)); err != nil {
		return nil, err
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		at := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == w.Container().Name })
		if at < 0 || pod.Status.Phase != corev1.PodRunning || pod.DeletionTimestamp != nil {
			continue
		}
		log, _ := in.readLog(ctx, pod, w.Container().Name) // without it, the tag stands in
		program := running{version: versionIn(log)}
		if program.version == "" {
			program = running{version: tagOf(pod.Spec.Containers[at].Image), isFromTag: true}
		}
		programs = append(programs, program)
	}
	return programs, nil
}

// startAttribute matches an attribute of the entry that server and controller log when they start, as JSON or as text.
var startAttribute = regexp.MustCompile(`[" ](version|fips)(?:":|=)"?([^\s",}]+)`)

// versionIn returns "" if the log has no such entry, which is the only one with both version and fips.
func versionIn(log []byte) string {
	for line := range bytes.Lines(log) {
		attributes := map[string]string{}
		for _, match := range startAttribute.FindAllSubmatch(line, -1) {
			attributes[string(match[1])] = string(match[2])
		}
		if attributes["version"] != "" && attributes["fips"] != "" {
			return attributes["version"]
		}
	}
	return ""
}

// tagOf returns "" for an image that is named only by its digest.
func tagOf(image string) string {
	name, _, _ := strings.Cut(image, "@")
	_, tag, _ := strings.Cut(name[strings.LastIndex(name, "/")+1:], ":")
	return tag
}
