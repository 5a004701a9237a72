package installer

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootOptions say what members boot, and which of them may.
type BootOptions struct {
	// ISO is the URL of the image, as the hosting cluster reaches it.
	ISO string
	// Restart allows members that are not off, and Reinstall those that are installed.
	Restart, Reinstall bool
	// TLS is for the BMC; with nil its certificate is verified by the system's authorities.
	TLS *tls.Config
	// Interval is the time before each look at the progress; default 1 s, within which all replicas show a change.
	Interval time.Duration
}

// Boot starts the members from the image, once, and writes their progress until they run. Nothing is changed unless all of
// them can be reached and may be booted; after that the failure of one does not stop the others.
func (p *Plane) Boot(ctx context.Context, out io.Writer, o BootOptions) error {
	client, lines := newClient(o.TLS), log.New(out, "", 0)
	defer client.CloseIdleConnections()
	boots := make([]*boot, len(p.Members))
	for i, m := range p.Members {
		boots[i] = &boot{bmc: bmc{m, client}, BootOptions: o, lines: lines}
	}
	if failed := each(boots, func(b *boot) error { return b.check(ctx) }); failed != "" {
		return errors.New("nothing was changed, because of " + failed)
	}
	if failed := each(boots, func(b *boot) error { return b.run(ctx) }); failed != "" {
		return errors.New("not booted: " + failed)
	}
	return nil
}

// each takes a step for all at the same time, and names those for which it fails as --member takes them.
func each(boots []*boot, step func(*boot) error) string {
	var running sync.WaitGroup
	failed := make([]string, len(boots))
	for i, b := range boots {
		running.Go(func() {
			if err := step(b); err != nil {
				failed[i] = b.Name
				b.say("failed: " + err.Error())
			}
		})
	}
	running.Wait()
	return strings.Join(slices.DeleteFunc(failed, func(name string) bool { return name == "" }), ",")
}

// boot is that of one member.
type boot struct {
	bmc
	BootOptions
	how   redfish.ResetType
	lines *log.Logger
	said  string
}

// say writes what is new.
func (b *boot) say(text string) {
	if text != b.said {
		b.said = text
		b.lines.Printf("%s: %s", b.Name, text)
	}
}

// check chooses the reset. One that is off gets On, which does no harm if somebody starts it meanwhile.
func (b *boot) check(ctx context.Context) error {
	system, err := b.send(ctx, http.MethodGet, b.system.Path, nil)
	switch {
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return fmt.Errorf("%w (see --ca-file and --insecure)", err)
	case errors.As(err, new(*net.OpError)):
		return fmt.Errorf("%w (see --bmc-url)", err)
	case err != nil:
		return err
	case b.Installed && !b.Reinstall:
		return errors.New("it is installed, and the image may overwrite its disk; allow that with --reinstall, or choose others with --member")
	case system.PowerState == redfish.PowerOff:
		b.how = redfish.ResetOn
	case b.Restart:
		b.how = redfish.ResetForceRestart
	default:
		return fmt.Errorf("it is %s; allow its restart with --restart, or choose others with --member", system.PowerState)
	}
	return nil
}

// run does not wait for the import before the reset: with some storage it begins only when the machine is started.
func (b *boot) run(ctx context.Context) error {
	b.say("inserting the image")
	inserted, err := b.insert(ctx, b.ISO)
	if err != nil {
		return fmt.Errorf("inserting the image: %w", err)
	}
	if err := b.override(ctx, "Once", "Cd"); err != nil {
		return b.disarm(ctx, fmt.Errorf("setting the boot override: %w", err))
	}
	b.say("boots from CD once; reset " + string(b.how))
	if _, err := b.reset(ctx, b.how); err != nil {
		return b.disarm(ctx, fmt.Errorf("reset %s: %w", b.how, err))
	}
	if err = b.imported(ctx, inserted.TaskMonitor); err == nil {
		err = b.started(ctx)
	}
	switch {
	case err == nil:
		b.say("started with the image")
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("%w; the BMC goes on, and starts it when it can", context.Cause(ctx))
	default:
		return b.disarm(ctx, err)
	}
}

// disarm takes the override back after a failure, so that no later restart runs an installer by surprise.
func (b *boot) disarm(ctx context.Context, failure error) error {
	if err := b.override(context.WithoutCancel(ctx), "Disabled", "None"); err != nil {
		return fmt.Errorf("%w; its next start may still be from the image: %w", failure, err)
	}
	return failure
}

// imported waits for the task, if there is one.
func (b *boot) imported(ctx context.Context, monitor string) error {
	for monitor != "" {
		task, err := b.next(ctx, monitor)
		if err != nil {
			return fmt.Errorf("importing the image: %w", err)
		}
		if monitor = task.TaskMonitor; monitor != "" {
			b.say(task.Messages.after(fmt.Sprintf("importing, %d%%", task.PercentComplete/10*10)))
		}
	}
	return nil
}

// started waits until an instance runs that has spent the override.
func (b *boot) started(ctx context.Context) error {
	for {
		system, err := b.next(ctx, b.system.Path)
		switch {
		case err != nil:
			return err
		case system.PowerState == redfish.PowerOff:
			return errors.New(system.Status.Conditions.after("it is off"))
		case system.PowerState == redfish.PowerOn && system.Boot.BootSourceOverrideEnabled == "Disabled":
			return nil
		}
		b.say(system.Status.Conditions.after(string(system.PowerState)))
	}
}

// next is the resource after the interval. A service that is away is waited for: it loses nothing.
func (b *boot) next(ctx context.Context, path string) (answer, error) {
	for {
		select {
		case <-ctx.Done():
			return answer{}, ctx.Err()
		case <-time.After(cmp.Or(b.Interval, time.Second)):
		}
		a, err := b.send(ctx, http.MethodGet, path, nil)
		if err == nil || refused(err) || ctx.Err() != nil {
			return a, err
		}
		b.say("trying again: " + err.Error())
	}
}
