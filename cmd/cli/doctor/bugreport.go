package doctor

import (
	"context"
	"encoding/json"
	"runtime"
	"slices"

	yamlv3 "go.yaml.in/yaml/v3"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
)

const logLines = 2000

// bugReport is the content of --report. It takes only fields that are known to hold no secret, and [redact] then goes
// through their free text.
type bugReport struct {
	Versions      map[string]string `json:"versions"`
	Checks        report            `json:"checks"`
	Configuration map[string]any    `json:"configuration,omitempty"`
	// Objects is keyed by kind, namespace and name.
	Objects map[string]any    `json:"objects"`
	Logs    map[string]string `json:"logs"`
	// Missing says what could not be read.
	Missing []string `json:"missing,omitempty"`
}

func newBugReport(version string, checks report) *bugReport {
	return &bugReport{
		Versions: map[string]string{"command": version, "go": runtime.Version() + " " + runtime.GOOS + "/" + runtime.GOARCH},
		Checks:   checks, Objects: map[string]any{}, Logs: map[string]string{},
	}
}

// note records a failure and lets the caller go on, because a broken cluster is where a report is needed most.
func (b *bugReport) note(part string, err error) {
	if err != nil {
		b.Missing = append(b.Missing, part+": "+err.Error())
	}
}

func (b *bugReport) collect(ctx context.Context, in *installation, cluster *rest.Config) {
	b.note("configuration", b.addConfiguration(in.config))
	b.addObjects(ctx, in)
	api, err := kubernetes.NewForConfig(cluster)
	if err != nil {
		b.note("logs", err)
		return
	}
	b.note("Kubernetes version", b.addKubernetesVersion(ctx, api))
	for _, w := range []*install.Workload{in.server, in.controller} {
		if w != nil {
			b.Versions[w.Name] = w.Container().Image
			b.addPods(ctx, in.client, api, w)
		}
	}
}

func (b *bugReport) addKubernetesVersion(ctx context.Context, api kubernetes.Interface) error {
	body, err := api.Discovery().RESTClient().Get().AbsPath("/version").DoRaw(ctx)
	if err != nil {
		return err
	}
	var version struct{ GitVersion string }
	err = json.Unmarshal(body, &version)
	b.Versions["kubernetes"] = version.GitVersion
	return err
}

// addConfiguration takes the parsed form, because the file's comments may hold old passwords.
func (b *bugReport) addConfiguration(c *config.Config) error {
	if c == nil { // the checks say why
		return nil
	}
	public := *c
	public.Authentication.Users = slices.Clone(c.Authentication.Users)
	for i := range public.Authentication.Users {
		public.Authentication.Users[i].Password = config.Password{}
	}
	encoded, err := yamlv3.Marshal(public)
	if err != nil {
		return err
	}
	return yamlv3.Unmarshal(encoded, &b.Configuration)
}

func (b *bugReport) addPods(ctx context.Context, c client.Reader, api kubernetes.Interface, w *install.Workload) {
	b.Objects[objectKey("Deployment", w)] = map[string]any{"args": w.Container().Args, "status": w.Status}
	var pods corev1.PodList
	b.note("pods of "+w.Name, c.List(ctx, &pods, client.InNamespace(w.Namespace), client.MatchingLabels(w.Spec.Template.Labels)))
	for _, pod := range pods.Items {
		hasRestarted := false
		for _, status := range pod.Status.ContainerStatuses {
			hasRestarted = hasRestarted || status.Name == w.Container().Name && status.RestartCount > 0
			for _, ended := range []*corev1.ContainerStateTerminated{status.State.Terminated, status.LastTerminationState.Terminated} {
				if ended != nil {
					ended.Message = "" // it may be the end of the log, cut anywhere
				}
			}
		}
		b.Objects[objectKey("Pod", &pod)] = map[string]any{"containers": pod.Status.ContainerStatuses, "conditions": pod.Status.Conditions}
		options := corev1.PodLogOptions{Container: w.Container().Name, TailLines: new(int64(logLines))}
		b.addLog(ctx, pod.Name, api.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, &options))
		if options.Previous = hasRestarted; hasRestarted {
			b.addLog(ctx, pod.Name+" (previous)", api.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, &options))
		}
	}
}

func (b *bugReport) addLog(ctx context.Context, name string, request *rest.Request) {
	content, err := request.DoRaw(ctx)
	if err != nil {
		b.note("log of "+name, err)
		return
	}
	b.Logs[name] = redactLog(string(content))
}
