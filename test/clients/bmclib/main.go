// Command bmclib makes one call of the bmclib library, in a session of its own as Tinkerbell's Rufio does, and prints
// the result as JSON.
//
//	bmclib https://USER:PASSWORD@HOST:PORT SYSTEM state | power STATE | [legacy-]boot DEVICE | override | media URL | inventory
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"os"
	"time"

	"github.com/bmc-toolbox/bmclib/v2"
)

func main() {
	if err := run(context.Background(), os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) < 3 {
		return errors.New("usage: bmclib URL SYSTEM COMMAND [ARGUMENT]")
	}
	bmc, err := url.Parse(args[0])
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()
	password, _ := bmc.User.Password()
	client := bmclib.NewClient(bmc.Hostname(), bmc.User.Username(), password, bmclib.WithRedfishPort(bmc.Port()), bmclib.WithRedfishSystemName(args[1]))
	// The other providers would try their own ports.
	client.Registry.Drivers = client.Registry.For("gofish")
	if err := client.Open(ctx); err != nil {
		return err
	}
	result, err := call(ctx, client, args[2], append(args, "")[3])
	if err := errors.Join(err, client.Close(ctx)); err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(result)
}

func call(ctx context.Context, client *bmclib.Client, command, argument string) (any, error) {
	switch command {
	case "state":
		return client.GetPowerState(ctx)
	case "power":
		return client.SetPowerState(ctx, argument)
	case "boot", "legacy-boot":
		const persistent = false
		return client.SetBootDevice(ctx, argument, persistent, command == "boot")
	case "override":
		return client.GetBootDeviceOverride(ctx)
	case "media":
		return client.SetVirtualMedia(ctx, "CD", argument)
	case "inventory":
		return client.Inventory(ctx)
	}
	return nil, fmt.Errorf("unknown command %q", command)
}
