//go:build unix

package webui

import (
	"os/exec"
	"syscall"
)

// detach keeps Ctrl-C from closing the browser too.
func detach(browser *exec.Cmd) { browser.SysProcAttr = &syscall.SysProcAttr{Setsid: true} }
