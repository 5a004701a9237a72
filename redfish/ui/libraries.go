//go:build !consolelibs

package ui

import "io/fs"

// libraries is nil, because this build has neither noVNC nor xterm.js.
var libraries fs.FS
