# Sourced by the scripts that take files from Debian's packages.

# unpack_packages ROOT DIR PACKAGE...: unpacks packages of the Debian in ROOT into DIR, and changes to DIR.
unpack_packages() {
  local apt=(-q -o "Dir=$1" -o "Dir::State::status=$1/var/lib/dpkg/status" -o APT::Sandbox::User=root)
  mkdir -p "$2/lists/partial"
  cd "$2"
  # The lists in ROOT may name versions that have left the archive, and running labs use ROOT.
  apt+=(-o "Dir::State::lists=$PWD/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
  apt-get "${apt[@]}" update
  apt-get "${apt[@]}" download "${@:3}"
  for package in *.deb; do dpkg-deb -x "$package" .; done
  rm -r lists ./*.deb
}
