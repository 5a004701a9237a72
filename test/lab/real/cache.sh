# Sourced by the scripts that keep their results in the cache.

# cached DIR COMMAND...: runs COMMAND with a directory to fill, unless DIR exists.
cached() {
  [ ! -d "$1" ] || return 0
  rm -rf --one-file-system "$1.tmp"
  "${@:2}" "$1.tmp"
  mv "$1.tmp" "$1"
}

# digest FILE...: prints a name for the content of the files.
digest() { cat "$@" | sha256sum | cut -c-16; }
