package serve

import (
	"context"
	"crypto/fips140"
	"fmt"
	"io"
	"log/slog"
	"reflect"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/spf13/cobra"
	"k8s.io/klog/v2"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/logging"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// process is what the commands of this package get from the command line.
type process struct {
	cmdutil.Factory
	Out, Err io.Writer
}

func newProcess(factory cmdutil.Factory, cmd *cobra.Command) process {
	return process{Factory: factory, Out: cmd.OutOrStdout(), Err: cmd.ErrOrStderr()}
}

// server holds the state of the serve command.
type server struct {
	process
	options        serveOptions
	embedded       Embedded
	logger         *slog.Logger
	registry       *prometheus.Registry
	config         *config.Config
	source         *config.Source // nil without a configuration file
	backend        *kubevirt.Backend
	service        *redfish.Service
	media          func(*config.Config) kubevirt.MediaOptions
	auth           *authStack
	events         *events
	reloads        *prometheus.CounterVec
	reloadFailed   prometheus.Gauge
	password       secretFile    // the simulation's admin password, for the banner
	storedPassword func() []byte // the admin's; nil without --admin-password-secret
	bannerPrinted  bool
	isQuiet        bool                 // the log has only warnings and errors, so that the banner stays on the screen
	restart        chan struct{}        // signaled by Manager.Reset
	sessions       *auth.MemorySessions // used without a namespace
}

func (p process) newServer(logger *slog.Logger) *server {
	return &server{process: p, logger: logger, restart: make(chan struct{}, 1), sessions: &auth.MemorySessions{}}
}

// serve runs the Redfish service until ctx is done.
func (p process) serve(ctx context.Context, o serveOptions) error {
	isQuiet := o.Simulate && p.logsToTerminalByDefault()
	logEnv := p.Env
	if isQuiet {
		logEnv = onlyWarnings(p.Env)
	}
	logger, flush := logging.New(p.Err, logEnv)
	defer flush()
	s := p.newServer(logger)
	s.options = o
	s.isQuiet = isQuiet
	klog.SetSlogLogger(slog.New(logging.DebugHandler(s.logger.Handler())))
	background, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	cluster, err := s.newHostingCluster(background)
	if err != nil {
		return err
	}
	defer cluster.close()
	stopAdminPassword, err := s.startAdminPassword(ctx, cluster)
	if err != nil {
		return err
	}
	defer stopAdminPassword()
	if err := s.configure(ctx, cluster); err != nil {
		return err
	}
	for restarting := true; restarting && err == nil; {
		restarting, err = s.run(ctx, cluster)
		if restarting && s.source != nil {
			s.reconfigure(ctx, cluster)
		}
	}
	return err
}

// run serves until ctx is done or a client resets the manager, then stops everything it started. The cluster and the
// sessions survive a restart.
func (s *server) run(ctx context.Context, h *hostingCluster) (restarting bool, err error) {
	s.registry = prometheus.NewRegistry()
	s.reloads = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "kubevirt_redfish_config_reloads_total", Help: "Reloads of the configuration file, by result.",
	}, []string{"result"})
	s.reloadFailed = prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "kubevirt_redfish_config_reload_failed", Help: "1 if the last reload of the configuration file failed, else 0.",
	})
	s.registry.MustRegister(s.reloads, s.reloadFailed, collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}), buildInfo(s.Version))
	background, stop := context.WithCancel(context.WithoutCancel(ctx))
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	if err := s.assemble(h); err != nil {
		return false, err
	}
	eps, err := s.openEndpoints(background, h, &running)
	if err != nil {
		return false, err
	}
	announce := h.simulated() && !s.bannerPrinted
	if announce {
		if err := s.options.writeKubeconfig(h.simulator); err != nil {
			eps.closeListeners()
			return false, err
		}
	}
	for _, run := range slices.Concat(s.auth.runners, s.events.runners, []func(context.Context){s.backend.Run}) {
		running.Go(func() { run(background) })
	}
	if s.source != nil {
		running.Go(func() { config.Watch(background, *s.source, s.config, s.reload) })
	}
	if announce {
		s.bannerPrinted = true
		s.printBanner(background, eps.redfish, h)
	}
	s.logger.Info("serving", "config", s.configPath(), "address", eps.redfish.address(), "metrics", eps.metrics.address(),
		"version", s.Version, "revision", s.Revision, "fips", fips140.Enabled()) // doctor reads these
	return eps.serve(ctx, s.restart, s.logger)
}

// reconfigure rereads the configuration before a restart. An invalid file must not stop the service.
func (s *server) reconfigure(ctx context.Context, h *hostingCluster) {
	if err := s.configure(ctx, h); err != nil {
		s.logger.Error("failed to reload configuration; keeping the previous one", "err", err)
	}
}

// configure loads the configuration file, or the default for the simulator.
func (s *server) configure(ctx context.Context, h *hostingCluster) error {
	source := config.Source{Env: s.Env, Listen: s.options.Listen, MetricsListen: s.options.MetricsListen, AdminPassword: s.storedPassword}
	if _, set := s.Env("CONFIG_PATH"); h.simulated() && s.options.Config == "" && !set {
		return s.configureSimulation(ctx, h, source)
	}
	path, err := config.FindFile(s.options.Config, s.Env)
	if err != nil {
		return err
	}
	source.Path = path
	loaded, warnings, err := config.Load(source)
	if err != nil {
		return err
	}
	logging.WarnOf(s.logger, warnings)
	s.config, s.source = loaded, &source
	return nil
}

// assemble creates authentication, event delivery and the backend.
func (s *server) assemble(h *hostingCluster) error {
	accounts, err := s.config.Accounts()
	if err != nil {
		return err
	}
	if s.auth, err = s.newAuthStack(h); err != nil {
		return err
	}
	if err := s.auth.accounts.Configure(append(accounts, s.embedded.Accounts...)); err != nil {
		return fmt.Errorf("authentication.users: %w", err)
	}
	if s.events, err = s.newEvents(h); err != nil {
		return err
	}
	s.media = h.media
	options := kubevirt.Options{
		Config: h.config, Exposure: s.config.Exposure(), Convention: kubevirt.Convention(s.config.SystemIDConvention),
		Media: s.media(s.config), Credentials: s.auth.credentials, Identities: s.auth.identities, Logger: s.logger, Metrics: s.registry,
		OnReady:        func() { s.setGCPercent(servingGCPercent) },
		RequestTimeout: time.Duration(s.config.KubeVirt.Timeout) * time.Second, UpdateTimeout: time.Duration(s.config.DataVolume.VMUpdateTimeout),
	}
	if s.embedded.EditBackend != nil {
		s.embedded.EditBackend(&options)
	}
	s.setGCPercent(syncingGCPercent)
	if s.backend, err = kubevirt.New(options); err != nil {
		return fmt.Errorf("failed to create backend: %w", err)
	}
	return nil
}

const (
	// syncingGCPercent applies during the initial sync, when the garbage of decoding makes memory use peak.
	syncingGCPercent = 65
	// servingGCPercent applies afterwards. A higher one saves CPU, but takes a loaded server with 1,000 VMs over 100 MiB.
	servingGCPercent = 125
)

// setGCPercent sets the GC target, unless GOGC is set.
func (s *server) setGCPercent(percent int) {
	if _, set := s.Env("GOGC"); !set {
		debug.SetGCPercent(percent)
	}
}

func (s *server) newService(h *hostingCluster, port int, certificates *tlscert.Certificates) *redfish.Service {
	options := redfish.Options{
		Backend: s.backend, Authenticator: s.auth.authenticator, Sessions: s.auth.sessions, Accounts: s.auth.accounts, Certificates: certificates,
		Subscriptions: s.events.subscriptions, Sender: s.events.sender, Lead: s.events.lead,
		Logger: s.logger, Metrics: s.registry, UUID: h.uuid, Version: s.Version, PlatformVersion: s.backend.KubeVirtVersion, Restart: s.requestRestart,
		Host: redfish.Host{Name: hostName(h), Addresses: hostCIDRs(), Port: port}, Consoles: redfish.ConsoleOptions(s.config.Console),
	}
	if s.embedded.EditService != nil {
		s.embedded.EditService(&options)
	}
	return redfish.New(options)
}

func (s *server) requestRestart() {
	select {
	case s.restart <- struct{}{}:
	default: // already requested
	}
}

// reload applies the settings that can change at runtime.
func (s *server) reload(change config.Change) {
	logging.WarnOf(s.logger, change.Warnings)
	err := change.Err
	var accounts []auth.Account
	if err == nil {
		accounts, err = change.Config.Accounts()
	}
	if err == nil {
		err = s.auth.accounts.Configure(accounts)
	}
	if err != nil {
		s.reloads.WithLabelValues("refused").Inc()
		s.reloadFailed.Set(1)
		s.logger.Error("failed to reload configuration; keeping the previous one", "err", err)
		return
	}
	s.reloads.WithLabelValues("used").Inc()
	s.reloadFailed.Set(0)
	s.backend.Expose(change.Config.Exposure())
	s.backend.SetMedia(s.media(change.Config))
	s.service.SetConsoles(redfish.ConsoleOptions(change.Config.Console))
	s.events.sender.SetPolicy(s.events.policy(change.Config))
	s.logger.Info("configuration reloaded", "file", s.source.Path)
	if keys := keysNeedingRestart(s.config, change.Config); len(keys) > 0 {
		s.logger.Warn("some changed configuration keys require a restart", "keys", keys)
	}
}

func keysNeedingRestart(started, file *config.Config) []string {
	var keys []string
	for _, key := range []struct {
		name    string
		differs bool
	}{
		{"server", !reflect.DeepEqual(started.Server, file.Server)},
		{"authentication.kubernetes", !reflect.DeepEqual(started.Authentication.Kubernetes, file.Authentication.Kubernetes)},
		{"system_id_convention", started.SystemIDConvention != file.SystemIDConvention},
		{"metrics", started.Metrics != file.Metrics},
		{"kubevirt", started.KubeVirt != file.KubeVirt},
		{"datavolume.vm_update_timeout", started.DataVolume.VMUpdateTimeout != file.DataVolume.VMUpdateTimeout},
		{"datavolume.builtin_importer", started.DataVolume.BuiltInImporter != file.DataVolume.BuiltInImporter},
		{"datavolume.importer_image", started.DataVolume.ImporterImage == "" && file.DataVolume.ImporterImage != ""}, // pods are not watched
	} {
		if key.differs {
			keys = append(keys, key.name)
		}
	}
	return keys
}

func (s *server) configPath() string {
	if s.source == nil {
		return ""
	}
	return s.source.Path
}

func buildInfo(version string) prometheus.Collector {
	info := prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "kubevirt_redfish_build_info", Help: "Always 1, labeled with the version."}, []string{"version"})
	info.WithLabelValues(version).Set(1)
	return info
}
