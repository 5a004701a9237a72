package maintain

import (
	"context"
	"fmt"
	"reflect"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

const (
	watchInterval = 2 * time.Second
	// readTimeout keeps an API server that hangs from passing for a cluster in which nothing changes.
	readTimeout = 30 * time.Second
)

// Watch calls show with the status, and again whenever that changes, until ctx is done. Once it has shown one, it only
// warns of errors, and fails if it ends during one. It polls, since the status also changes with time alone.
func (c runner) Watch(ctx context.Context, scope Scope, show func(*Report) error) error {
	var last *Report
	var outage error
	for {
		r, err := c.statusWithTimeout(ctx, scope)
		switch started := last != nil || outage != nil; {
		case err != nil && (!started || apierrors.IsUnauthorized(err)):
			return err
		case started && ctx.Err() != nil: // r may be incomplete
			return outage
		case err != nil && outage == nil:
			last, outage = nil, fmt.Errorf("the status is unknown: %w", err)
			c.printf("%s warning: %s; retrying", c.Now().Format(time.TimeOnly), outage)
		case err == nil && !reflect.DeepEqual(r, last):
			last, outage = r, nil
			if err := show(r); err != nil {
				return err
			}
		}
		select {
		case <-time.After(watchInterval):
		case <-ctx.Done():
			return outage
		}
	}
}

func (c runner) statusWithTimeout(ctx context.Context, scope Scope) (*Report, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return c.Status(ctx, scope)
}
