package app

import (
	"context"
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
	"k8s.io/klog/v2"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// App implements [cli.Commands].
type App struct {
	Out, Err io.Writer
	Env      config.LookupEnv
	Version  string
}

// server holds the state of the serve command.
type server struct {
	App
	options       cli.ServeOptions
	embedded      Embedded
	logger        *slog.Logger
	registry      *prometheus.Registry
	config        *config.Config
	source        *config.Source // nil without a configuration file
	backend       *kubevirt.Backend
	service       *redfish.Service
	media         func(*config.Config) kubevirt.MediaOptions
	auth          *authStack
	events        *events
	reloads       *prometheus.CounterVec
	reloadFailed  prometheus.Gauge
	password      secretFile // the simulation's admin password, for the banner
	bannerPrinted bool
	restart       chan struct{}        // signaled by Manager.Reset
	sessions      *auth.MemorySessions // used without a namespace
}

func (a App) newServer(logger *slog.Logger) *server {
	return &server{App: a, logger: logger, restart: make(chan struct{}, 1), sessions: &auth.MemorySessions{}}
}

// Serve runs the Redfish service until ctx is done.
func (a App) Serve(ctx context.Context, o cli.ServeOptions) error {
	logging, warnings := config.LoggingFrom(a.Env)
	logger, flush := newLogger(a.Err, logging)
	defer flush()
	s := a.newServer(logger)
	s.options = o
	klog.SetSlogLogger(slog.New(debugHandler{s.logger.Handler()}))
	s.logWarnings(warnings)
	background, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	target, err := s.newTarget(background)
	if err != nil {
		return err
	}
	defer target.close()
	if err := s.configure(ctx, target); err != nil {
		return err
	}
	for restarting := true; restarting && err == nil; {
		restarting, err = s.run(ctx, target)
		if restarting && s.source != nil {
			s.reconfigure(ctx, target)
		}
	}
	return err
}

// run serves until ctx is done or a client resets the manager, then stops everything it started. The cluster and the
// sessions survive a restart.
func (s *server) run(ctx context.Context, t *target) (restarting bool, err error) {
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
	if err := s.assemble(t); err != nil {
		return false, err
	}
	eps, err := s.openEndpoints(background, t, &running)
	if err != nil {
		return false, err
	}
	for _, run := range slices.Concat(s.auth.runners, s.events.runners, []func(context.Context){s.backend.Run}) {
		running.Go(func() { run(background) })
	}
	if s.source != nil {
		running.Go(func() { config.Watch(background, *s.source, s.config, s.reload) })
	}
	if t.simulated && !s.bannerPrinted {
		s.bannerPrinted = true
		s.printBanner(background, eps.redfish, t)
	}
	s.logger.Info("serving", "config", s.configPath(), "address", eps.redfish.address(), "metrics", eps.metrics.address(), "version", s.Version)
	return eps.serve(ctx, s.restart, s.logger)
}

// reconfigure rereads the configuration before a restart. An invalid file must not stop the service.
func (s *server) reconfigure(ctx context.Context, t *target) {
	if err := s.configure(ctx, t); err != nil {
		s.logger.Error("failed to reload configuration; keeping the previous one", "err", err)
	}
}

// configure loads the configuration file, or the default for the simulator.
func (s *server) configure(ctx context.Context, t *target) error {
	source := config.Source{Env: s.Env, Listen: s.options.Listen, MetricsListen: s.options.MetricsListen}
	if _, set := s.Env("CONFIG_PATH"); t.simulated && s.options.Config == "" && !set {
		return s.configureSimulation(ctx, t, source)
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
	s.logWarnings(warnings)
	s.config, s.source = loaded, &source
	return nil
}

// assemble creates authentication, event delivery and the backend.
func (s *server) assemble(t *target) error {
	accounts, err := s.config.Accounts()
	if err != nil {
		return err
	}
	if s.auth, err = s.newAuthStack(t); err != nil {
		return err
	}
	if err := s.auth.accounts.Configure(append(accounts, s.embedded.Accounts...)); err != nil {
		return fmt.Errorf("authentication.users: %w", err)
	}
	if s.events, err = s.newEvents(t); err != nil {
		return err
	}
	s.media = t.media
	options := kubevirt.Options{
		Config: t.config, Exposure: s.config.Exposure(), Convention: kubevirt.Convention(s.config.SystemIDConvention),
		Media: s.media(s.config), Credentials: s.auth.credentials, Identities: s.auth.identities, Logger: s.logger, Metrics: s.registry, OnReady: s.raiseGCPercent,
		RequestTimeout: time.Duration(s.config.KubeVirt.Timeout) * time.Second, UpdateTimeout: time.Duration(s.config.DataVolume.VMUpdateTimeout),
	}
	if s.embedded.EditBackend != nil {
		s.embedded.EditBackend(&options)
	}
	if s.backend, err = kubevirt.New(options); err != nil {
		return fmt.Errorf("failed to create backend: %w", err)
	}
	return nil
}

// servingGCPercent saves a tenth of a request's CPU. It applies only after the initial sync, when memory use peaks.
const servingGCPercent = 200

func (s *server) raiseGCPercent() {
	if _, set := s.Env("GOGC"); !set {
		debug.SetGCPercent(servingGCPercent)
	}
}

func (s *server) newService(t *target, port int, certificates *tlscert.Certificates) *redfish.Service {
	options := redfish.Options{
		Backend: s.backend, Authenticator: s.auth.authenticator, Sessions: s.auth.sessions, Accounts: s.auth.accounts, Certificates: certificates,
		Subscriptions: s.events.subscriptions, Sender: s.events.sender, Lead: s.events.lead,
		Logger: s.logger, Metrics: s.registry, UUID: t.uuid, Version: s.Version, PlatformVersion: s.backend.KubeVirtVersion, Restart: s.requestRestart,
		Host: redfish.Host{Name: hostName(t), Addresses: hostCIDRs(), Port: port}, Consoles: redfish.ConsoleOptions(s.config.Console),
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
	s.logWarnings(change.Warnings)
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

func (s *server) logWarnings(problems config.Problems) {
	for _, problem := range problems {
		s.logger.Warn("configuration", "problem", problem.String())
	}
}

func buildInfo(version string) prometheus.Collector {
	info := prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "kubevirt_redfish_build_info", Help: "Always 1, labeled with the version."}, []string{"version"})
	info.WithLabelValues(version).Set(1)
	return info
}
