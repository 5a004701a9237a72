package webui

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/ui"
)

const headerTimeout = time.Minute

type uiFlags struct {
	factory   cmdutil.Factory
	bmc       cmdutil.BMCFlags
	vms       cmdutil.VMArguments
	port      uint16
	noBrowser bool
}

const uiHelp = `Opens the web UI, where you can power VMs, boot ISOs and use consoles. If you
name a VM, the UI opens on that VM's page.

The command forwards a local port to the server, and opens a link in $BROWSER or
your default browser. The link logs you in, so it works only once and only for
two minutes. The browser gets it through a temporary file that only you can read.
If the browser cannot open that file, paste the link that the command prints.

Leave the command running while you use the UI, and press Ctrl-C to log out.`

// NewCommand returns the command ui.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	f := uiFlags{factory: factory}
	cmd := &cobra.Command{
		Use:   "ui [vm/NAME]",
		Short: "Open the web UI in your browser, already logged in",
		Long:  uiHelp + "\n\n" + cmdutil.BMCHelp,
		Example: cmdutil.Example(
			"# Open the web UI",
			"ui",
			"# Open the page of one VM",
			"ui vm/vm-1 -n cp1",
			"# Print the link instead of opening it",
			"ui --no-browser --port 9000",
		),
		SuggestFor:        []string{"vnc", "web", "dashboard", "open"},
		Args:              f.validate,
		ValidArgsFunction: cmdutil.OnlyFirst(f.bmc.CompleteVMs(factory)),
	}
	cmdutil.AddNamespaceFlag(cmd, "Look for the VM in this `NAMESPACE`. The default comes from the kubeconfig context.")
	f.bmc.AddTo(cmd)
	cmd.Flag("token-file").Hidden = true // a browser logs in with a password only
	cmd.Flags().Uint16Var(&f.port, "port", 0, "Listen on this `PORT` of 127.0.0.1. The default is any free port.")
	cmd.Flags().BoolVar(&f.noBrowser, "no-browser", false, "Print the link, but do not open a browser.")
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{BMC: &f.bmc, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		return f.run(ctx, cmd, c)
	}})
}

func (f *uiFlags) validate(cmd *cobra.Command, args []string) (err error) {
	if len(args) > 1 {
		return errors.New("ui takes at most one vm/NAME")
	}
	if f.vms, err = cmdutil.ParseVMs(cmd, args); err != nil {
		return err
	}
	return f.bmc.ValidateWithEnvironment(f.factory, cmd)
}

func (f *uiFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) (err error) {
	if !signal.Ignored(syscall.SIGHUP) { // closing the terminal logs out, except under nohup
		var stop context.CancelFunc
		ctx, stop = signal.NotifyContext(ctx, syscall.SIGHUP)
		defer stop()
	}
	d, err := f.connect(ctx, cmd, c)
	if err != nil {
		return err
	}
	defer d.client.CloseIdleConnections()
	session, err := d.client.OpenSession(ctx)
	if errors.Is(err, bmcclient.ErrNoPassword) {
		return errors.New("the web UI takes no Kubernetes token; use --username")
	} else if err != nil {
		return err
	}
	opened := &sessions{client: d.client}
	opened.add(session)
	defer func() { err = errors.Join(err, opened.endAll(ctx)) }()
	if !f.vms.IsSet() {
		// A user who must change the password can read nothing yet, and the page asks for a new one.
		if err := bmcaccess.VerifyServer(ctx, d.client); err != nil && !bmcclient.HasStatus(err, http.StatusForbidden) {
			return err
		}
	}
	login := newLogin(session, d.page)
	return f.serve(ctx, cmd, newHandler(d.client, login, opened), login)
}

// destination is the server to which the command leads the browser.
type destination struct {
	client *bmcclient.Client
	// page is the one to open.
	page string
}

func (f *uiFlags) connect(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) (*destination, error) {
	finder, err := f.bmc.NewFinder(ctx, cmd, c)
	if err != nil {
		return nil, err
	}
	if !f.vms.IsSet() {
		client, err := finder.Connect(ctx)
		return &destination{client: client, page: ui.Path}, err
	}
	targets, err := f.vms.Select(ctx, cmd, c, finder)
	if err != nil {
		return nil, err
	}
	access, err := finder.Find(ctx, targets[0])
	if err != nil {
		return nil, err
	}
	d := &destination{client: access.NewClient(), page: ui.Path + "#/systems/" + url.PathEscape(access.Address.SystemID)}
	if err := access.Verify(ctx, d.client); err != nil {
		d.client.CloseIdleConnections()
		return nil, fmt.Errorf("VM %s: %w", targets[0].VM.Name, err)
	}
	return d, nil
}

// serve returns when ctx is done.
func (f *uiFlags) serve(ctx context.Context, cmd *cobra.Command, handler http.Handler, login *login) error {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", fmt.Sprint("127.0.0.1:", f.port))
	if err != nil {
		return fmt.Errorf("%w (see --port)", err)
	}
	server := &http.Server{
		Handler: handler, ReadHeaderTimeout: headerTimeout,
		BaseContext: func(net.Listener) context.Context { return ctx },
	}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })()
	link := login.link(listener.Addr())
	cmd.PrintErrf("%s: this link logs in once, within two minutes; press Ctrl-C to log out\n", cmdutil.Program)
	if !f.noBrowser { // a sandboxed browser fails without telling the command
		cmd.PrintErrf("%s: if the browser does not show the web UI, paste the link into its address bar\n", cmdutil.Program)
	}
	_, _ = fmt.Fprintln(cmd.OutOrStdout(), link)
	if !f.noBrowser {
		if removeFile, err := openLink(ctx, f.factory.Env, link); err != nil {
			cmdutil.Warn(cmd, "failed to start a browser, so paste the link into one: "+err.Error())
		} else {
			defer removeFile()
		}
	}
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
