//go:build consolelibs

package ui

import (
	"embed"
	"io/fs"
)

// If this pattern matches no files, run `make console-libraries`.
//
//go:embed lib
var embedded embed.FS

// libraries holds noVNC and xterm.js, below lib/.
var libraries fs.FS = embedded
