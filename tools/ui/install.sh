#!/bin/sh
# Installs the console libraries that package-lock.json pins, and replaces redfish/ui/lib with the files that the web UI
# loads and their licenses. The Go tag consolelibs embeds that directory. The files are copied unchanged.
set -eu
npm=${NPM:-npm}
if ! command -v "$npm" >/dev/null; then
	echo "$npm was not found: install Node.js and npm to build with noVNC and xterm.js, or use 'make build', which needs only Go" >&2
	exit 1
fi
cd "$(dirname "$0")"
"$npm" ci --ignore-scripts --prefer-offline --no-audit --no-fund --loglevel=error

lib=$PWD/../../redfish/ui/lib
rm -rf "$lib"
mkdir -p "$lib/novnc/vendor/pako" "$lib/xterm"
cd node_modules
cp -R @novnc/novnc/core "$lib/novnc/"
cp -R @novnc/novnc/vendor/pako/lib "$lib/novnc/vendor/pako/"
cp @xterm/xterm/lib/xterm.mjs "$lib/xterm/xterm.js"
cp @xterm/xterm/css/xterm.css "$lib/xterm/"
cp @xterm/addon-fit/lib/addon-fit.mjs "$lib/xterm/addon-fit.js"

{
	echo "kubevirt-redfish includes noVNC and xterm.js, and serves them unchanged under /ui/lib/. For noVNC that is its source code."
	for file in @novnc/novnc/LICENSE.txt @novnc/novnc/AUTHORS @novnc/novnc/docs/LICENSE.MPL-2.0 \
		@novnc/novnc/vendor/pako/LICENSE @xterm/xterm/LICENSE @xterm/addon-fit/LICENSE; do
		printf '\n==== %s\n\n' "$file"
		cat "$file"
	done
	# This file's licenses are only in its first comment.
	printf '\n==== %s\n\n' @novnc/novnc/core/crypto/des.js
	sed '/\*\//q' @novnc/novnc/core/crypto/des.js
} >"$lib/LICENSES.txt"
