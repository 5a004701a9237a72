package soak

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	pollInterval  = 500 * time.Millisecond
	sessionsURI   = "/redfish/v1/SessionService/Sessions"
	unknownLogins = "sessions: logins with unknown outcome"
)

// client runs one flow at a time on the VMs that it owns, so it knows what state they must reach.
type client struct {
	*environment
	random *rand.Rand
	vms    []e2e.GeneratedVM
	flows  int // begun so far

	// The other fields belong to the current flow.
	vm     e2e.GeneratedVM
	header http.Header
	image  string
	// tasks are the URIs of the tasks for the image and the power-on.
	tasks []string
	trace []string
}

// retry calls attempt until it is done or fails.
func retry(goal string, attempt func() (done bool, err error)) error {
	for deadline := time.Now().Add(*patience); ; time.Sleep(pollInterval) {
		if done, err := attempt(); done || err != nil {
			return err
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("not within %s: %s", *patience, goal)
		}
	}
}

// send repeats a request on random replicas until the response is not 503. Its status must then be an expected one.
func (c *client) send(ctx context.Context, request string, body any, expected ...int) (response harness.Response, err error) {
	err = retry("a response to "+request, func() (bool, error) {
		i := c.random.IntN(len(c.replicas))
		if c.replicas[i].Load() == nil {
			i = survivor
		}
		replica := c.replicas[i].Load()
		if replica == nil { // killed just now
			return false, nil
		}
		var err error
		if response, err = replica.Send(ctx, c.header, request, body); err != nil {
			response.Status = 0
		}
		c.counts.add(fmt.Sprintf("responses with status %03d", response.Status))
		if !strings.HasPrefix(request, "GET ") {
			c.trace = append(c.trace, fmt.Sprintf("%s replica %d: %s %v: %d", time.Now().UTC().Format("15:04:05.000"), i, path.Base(request), body, response.Status))
		}
		switch {
		case slices.Contains(expected, response.Status):
			return true, nil
		case response.Status != 0 && response.Status != http.StatusServiceUnavailable:
			return false, fmt.Errorf("%s on replica %d: unexpected status %d: %s", request, i, response.Status, response.Text)
		case request == "POST "+sessionsURI:
			c.counts.add(unknownLogins)
		}
		return false, nil
	})
	return response, err
}

// act sends an action until it is acknowledged, and remembers its task.
func (c *client) act(ctx context.Context, action string, body map[string]any) error {
	response, err := c.send(ctx, "POST "+c.vm.URI()+action, body, http.StatusAccepted, http.StatusNoContent)
	if err != nil {
		return err
	}
	c.counts.add("acknowledged: " + path.Base(action))
	if response.Status == http.StatusAccepted {
		c.tasks = append(c.tasks, "/redfish/v1/TaskService/Tasks/"+path.Base(response.Header.Get("Location")))
	}
	return nil
}

func (c *client) reset(ctx context.Context, resetType string) error {
	return c.act(ctx, "/Actions/ComputerSystem.Reset", map[string]any{"ResetType": resetType})
}

// withSession runs a flow in a session of its own.
func (c *client) withSession(ctx context.Context, flow func() error) error {
	c.header = http.Header{}
	login, err := c.send(ctx, "POST "+sessionsURI, map[string]any{"UserName": e2e.Admin, "Password": e2e.Password}, http.StatusCreated)
	if err != nil {
		return err
	}
	c.counts.add("sessions: opened")
	c.header.Set("X-Auth-Token", login.Header.Get("X-Auth-Token"))
	if err := flow(); err != nil {
		return err
	}
	c.closedSessions.Store(path.Base(login.Header.Get("Location")), nil)
	// A repeated logout finds the session gone.
	_, err = c.send(ctx, "DELETE "+login.Header.Get("Location"), nil, http.StatusNoContent, http.StatusUnauthorized, http.StatusNotFound)
	return err
}

// await waits until the VM and its VMI, which may be nil, meet the condition in the simulator.
func (c *client) await(ctx context.Context, goal string, condition func(e2e.StoredVM, *virtv1.VirtualMachineInstance) bool) error {
	return retry(goal, func() (bool, error) {
		vm, err := c.vm.Read(ctx, c.virt)
		if err != nil {
			return false, err
		}
		vmi, err := c.vm.ReadVMI(ctx, c.virt)
		return err == nil && condition(vm, vmi), err
	})
}

// awaitReported waits until a replica reports the power state.
func (c *client) awaitReported(ctx context.Context, state string) error {
	return retry("PowerState is "+state, func() (bool, error) {
		system, err := c.send(ctx, "GET "+c.vm.URI(), nil, http.StatusOK)
		return system.Body["PowerState"] == state, err
	})
}

// awaitTasks waits for the end of the tasks, and returns the message of one that has failed.
func (c *client) awaitTasks(ctx context.Context) (failure string, err error) {
	for _, uri := range c.tasks {
		err := retry("the end of "+uri, func() (bool, error) {
			task, err := c.send(ctx, "GET "+uri, nil, http.StatusOK)
			if task.Body["TaskState"] == "Exception" {
				failure = task.Text
			}
			return task.Body["TaskState"] == "Completed" || task.Body["TaskState"] == "Exception", err
		})
		if err != nil {
			return "", err
		}
	}
	return failure, nil
}
