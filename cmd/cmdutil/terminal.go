package cmdutil

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"golang.org/x/term"
)

// TerminalOf returns the file descriptor of a stream that is a terminal.
func TerminalOf(stream any) (fd int, ok bool) {
	file, ok := stream.(*os.File)
	if !ok {
		return 0, false
	}
	return int(file.Fd()), term.IsTerminal(int(file.Fd()))
}

// Asker prints a question, and returns the line that the user has typed, without surrounding space.
type Asker func(ctx context.Context, question string) (answer string, err error)

// AskerOf returns nil unless a user can see the question and answer it.
func (f Factory) AskerOf(cmd *cobra.Command) Asker {
	if f.Ask != nil {
		return f.Ask
	}
	_, canType := TerminalOf(cmd.InOrStdin())
	_, canSee := TerminalOf(cmd.ErrOrStderr())
	if !canType || !canSee {
		return nil
	}
	return func(ctx context.Context, question string) (string, error) { return Ask(ctx, cmd, question) }
}

// Ask is an [Asker] on any standard input. It reads in the background, because Ctrl-C cancels ctx but does not end a read.
func Ask(ctx context.Context, cmd *cobra.Command, question string) (string, error) {
	cmd.PrintErr(question)
	answer := make(chan string, 1)
	go func() {
		lines := bufio.NewScanner(cmd.InOrStdin())
		lines.Scan()
		answer <- strings.TrimSpace(lines.Text())
	}()
	select {
	case <-ctx.Done():
		return "", context.Cause(ctx)
	case text := <-answer:
		return text, nil
	}
}

// PromptPassword reads a line without echo. Unlike term.ReadPassword, it returns on Ctrl-C, which ends ctx.
func PromptPassword(ctx context.Context, fd int, prompt io.Writer, question string) (string, error) {
	state, err := term.GetState(fd)
	if err != nil {
		return "", err
	}
	_, _ = io.WriteString(prompt, question)
	defer func() { _, _ = io.WriteString(prompt, "\n") }()
	var password []byte
	read := make(chan error, 1)
	go func() {
		var err error
		password, err = term.ReadPassword(fd)
		read <- err
	}()
	select {
	case err := <-read:
		return string(password), err
	case <-ctx.Done():
		return "", errors.Join(errors.New("interrupted"), term.Restore(fd, state))
	}
}

// WithRawMode calls run while the terminal passes on every key. Signals that would end the process before the terminal
// is restored end run's context instead.
func WithRawMode(ctx context.Context, fd int, run func(context.Context) error) error {
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGHUP, syscall.SIGQUIT)
	defer stop()
	signal.Ignore(syscall.SIGPIPE) // a write to a closed pipe then returns an error
	state, err := term.MakeRaw(fd)
	if err != nil {
		return err
	}
	defer func() { _ = term.Restore(fd, state) }() // fails only if the terminal is gone
	return run(ctx)
}
