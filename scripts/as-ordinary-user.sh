#!/usr/bin/env bash
# Runs a command as a typical user would: unprivileged, with an empty home directory, in a copy of this clone.
# Requires root, and creates the user course-tests on this machine.
set -euo pipefail
cd "$(dirname "$0")/.."
user=course-tests
id "$user" >/dev/null 2>&1 || useradd --no-create-home --shell /bin/bash "$user"
home="$(mktemp -d /tmp/course-home-XXXX)"
trap 'rm -rf "$home"' EXIT

# Root's own Node may be in a directory that other users can't enter.
install -D "$(node -p process.execPath)" "$home/bin/node"
cp -a . "$home/course"
chown -R "$user:" "$home"
cd "$home/course"
path="$home/bin:$(dirname "$(command -v npm)"):/usr/local/bin:/usr/bin:/bin:/usr/sbin"
setpriv --reuid="$user" --regid="$user" --clear-groups \
  env HOME="$home" USER="$user" LOGNAME="$user" SHELL=/bin/bash PATH="$path" npm_config_registry="$(npm config get registry)" \
  "$@"
