// The types of xterm.js, which `make console-libraries` installs.
/// <reference path="../../tools/ui/node_modules/@xterm/xterm/typings/xterm.d.ts" />
