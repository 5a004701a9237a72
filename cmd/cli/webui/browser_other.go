//go:build !unix

package webui

import "os/exec"

func detach(*exec.Cmd) {}
