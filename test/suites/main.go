// Suites runs the slow test suites for `make test-changed` and `make test-full`, in the root of the checkout. It records each
// pass by the content that it tested, so that a later run repeats only what is still open. See docs/develop/testing.md.
//
// It imports only the standard library, so that it links fast. Read first: the table in table.go, and [runner].
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"
	"time"
)

func main() {
	full := flag.Bool("full", false, "run all suites, and accept only passes on the identical tree")
	since := flag.String("since", "", "run the suites for the changes since this commit (default: the upstream branch)")
	dryRun := flag.Bool("dry-run", false, "only print the suites")
	flag.Parse()

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	r, err := newRunner(ctx, *full, *since)
	if err == nil {
		err = r.run(ctx, *dryRun)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// A runner works through the suites that the checkout needs.
type runner struct {
	// table has the quick suites first.
	table   []suite
	records records
	scope   scope
	// base is the commit whose differences select the suites, or empty for all suites.
	base string
	// outcomes has the suites that have ended in this run, and whether they passed.
	outcomes map[string]bool
}

func newRunner(ctx context.Context, full bool, since string) (*runner, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	r := &runner{
		table:    slices.SortedStableFunc(slices.Values(suites), func(a, b suite) int { return cmp.Compare(a.minutes, b.minutes) }),
		records:  records(filepath.Join(cache, "kubevirt-redfish", "passed")),
		scope:    allFiles,
		outcomes: map[string]bool{},
	}
	if !full {
		r.scope = ownFiles
		r.base, err = mergeBase(ctx, since)
	}
	return r, err
}

func (r *runner) run(ctx context.Context, dryRun bool) error {
	open, err := r.report(ctx)
	if err != nil || dryRun || len(open) == 0 {
		return err
	}
	if err := checkMachine(); err != nil {
		return err
	}
	var stopped error
	for _, s := range open {
		if stopped = r.runSuite(ctx, s); stopped != nil {
			break
		}
	}
	// The report reads the checkout again, so it also shows what an edit during the run has left untested.
	fmt.Println()
	open, err = r.report(context.WithoutCancel(ctx))
	if stopped == nil && len(open) > 0 {
		stopped = errors.New("not all suites have passed; the same command repeats only those")
	}
	return errors.Join(stopped, err)
}

// runSuite runs a suite and records its outcome. A suite that fails is no error.
func (r *runner) runSuite(ctx context.Context, s suite) error {
	before, err := readTree(ctx)
	if err != nil {
		return err
	}
	fmt.Printf("\n== make %s, at %s, usually %d min\n", s.target, time.Now().Format("15:04"), s.minutes)
	start := time.Now()
	passed, err := runMake(ctx, s.target)
	if err != nil {
		return err
	}
	r.outcomes[s.target] = passed
	took := time.Since(start).Round(time.Second)
	if !passed {
		fmt.Printf("== %s FAILED after %s\n", s.target, took)
		return r.records.remove(s, before)
	}
	fmt.Printf("== %s passed in %s\n", s.target, took)
	after, err := readTree(context.WithoutCancel(ctx))
	for _, row := range r.table {
		if err == nil && (row.target == s.target || row.partOf == s.target) {
			err = r.records.add(row, before, after)
		}
	}
	return err
}

// report prints the suites that the checkout needs, and returns those that have yet to pass.
func (r *runner) report(ctx context.Context) (open []suite, err error) {
	files, err := readTree(ctx)
	if err != nil {
		return nil, err
	}
	needed, err := r.neededSuites(ctx)
	if err != nil {
		return nil, err
	}
	isOpen := map[string]bool{}
	for _, s := range needed {
		isOpen[s.target] = !r.records.hasPassed(s, r.scope, files)
	}
	var total, left int
	for _, s := range needed {
		// A part runs only if the larger suite does not. That may have passed before an edit that concerns only the part.
		wholeIsOpen, wholeIsNeeded := isOpen[s.partOf]
		if wholeIsOpen || wholeIsNeeded && !isOpen[s.target] {
			continue
		}
		state := "passed"
		total += s.minutes
		if isOpen[s.target] {
			state = r.whyOpen(s)
			left += s.minutes
			open = append(open, s)
		}
		fmt.Printf("  %-22s %3d min  %s\n", s.target, s.minutes, state)
	}
	fmt.Printf("  %-22s %3d min, of which %d are left\n", "total", total, left)
	return open, nil
}

func (r *runner) whyOpen(s suite) string {
	passed, hasEnded := r.outcomes[s.target]
	switch {
	case !hasEnded:
		return "to run"
	case passed:
		return "to run again, because files have changed"
	}
	return "FAILED"
}

// neededSuites also prints the report's heading.
func (r *runner) neededSuites(ctx context.Context) ([]suite, error) {
	if r.base == "" {
		fmt.Println("Suites for a release:")
		return r.table, nil
	}
	changed, err := changedFiles(ctx, r.base)
	if err != nil {
		return nil, err
	}
	for _, name := range changed {
		if exists(name) && !isListed(r.table, name) {
			fmt.Printf("warning: test/suites/table.go does not say what %s needs\n", name)
		}
	}
	fmt.Printf("Suites for the changes since %.8s:\n", r.base)
	return slices.DeleteFunc(slices.Clone(r.table), func(s suite) bool {
		return !slices.ContainsFunc(changed, func(name string) bool { return selects(s.paths, name) })
	}), nil
}
