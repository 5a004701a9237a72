#!/bin/bash
# install-ansible.sh: installs a current Ansible into the user's cache, and prints the directory. It needs micromamba.
set -euo pipefail
root=${XDG_CACHE_HOME:-$HOME/.cache}/kubevirt-redfish/ansible
packages=(ansible=13.4.0 python=3.14)

if ! grep -qsxF "${packages[*]}" "$root/packages"; then
  command -v micromamba >/dev/null || { echo "install micromamba, which gets Ansible from conda-forge" >&2; exit 1; }
  rm -rf "$root"
  micromamba create --yes --quiet --prefix "$root" --override-channels --channel conda-forge "${packages[@]}" >&2
  echo "${packages[*]}" >"$root/packages"
fi
echo "$root"
