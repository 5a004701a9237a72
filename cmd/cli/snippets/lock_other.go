//go:build !unix

package snippets

import (
	"errors"
	"os"
)

func tryLock(*os.File) error { return errors.ErrUnsupported }
