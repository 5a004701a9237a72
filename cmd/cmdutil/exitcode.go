package cmdutil

import (
	"errors"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
)

// Exit codes.
const (
	ExitOK = 0
	// ExitFailure is a runtime error.
	ExitFailure = 1
	// ExitUsage is an invalid command line or configuration.
	ExitUsage = 2
	// ExitFindings means that a check found problems.
	ExitFindings = 3
)

type exitError struct {
	error
	code int
}

func (e exitError) Unwrap() error { return e.error }

// WithExitCode returns err, marked so that the program exits with code.
func WithExitCode(code int, err error) error { return exitError{err, code} }

// UsageError marks err as a mistake on the command line.
func UsageError(err error) error { return WithExitCode(ExitUsage, err) }

// Findings returns the error of a check that found count problems, or nil if it found none.
func Findings(count int) error {
	switch count {
	case 0:
		return nil
	case 1:
		return WithExitCode(ExitFindings, errors.New("1 finding"))
	default:
		return WithExitCode(ExitFindings, fmt.Errorf("%d findings", count))
	}
}

// ExitCode returns the exit code for the result of a command.
func ExitCode(err error) int {
	if err == nil {
		return ExitOK
	}
	if marked, ok := errors.AsType[exitError](err); ok {
		return marked.code
	}
	if _, ok := errors.AsType[config.Problems](err); ok {
		return ExitUsage
	}
	return ExitFailure
}
