#!/usr/bin/env bash
# Runs a command as a typical user would: unprivileged, with an empty home directory, in a copy of this clone.
# Requires root, and creates the user course-tests on this machine.
set -euo pipefail
cd "$(dirname "$0")/.."
user=course-tests
id "$user" >/dev/null 2>&1 || useradd --no-create-home --shell /bin/bash "$user"
home="$(mktemp -d /tmp/course-home-XXXX)"
cgroup=
trap 'rm -rf "$home"; [ -z "$cgroup" ] || rmdir "$cgroup"' EXIT

# Root's own Node may be in a directory that other users can't enter.
install -D "$(node -p process.execPath)" "$home/bin/node"
cp -a . "$home/course"
chown -R "$user:" "$home"
cd "$home/course"

# Delegate a cgroup to the user, as systemd does, so that the tests can measure their CPU time.
if mount_point="$(findmnt --types cgroup2 --first-only --noheadings --output TARGET)"; then
  cgroup="$(mktemp -d "$mount_point$(sed -n 's/^0:://p' /proc/self/cgroup)/$user-XXXX" 2>/dev/null || true)"
fi

path="$home/bin:$(dirname "$(command -v npm)"):/usr/local/bin:/usr/bin:/bin:/usr/sbin"
(
  if [ -n "$cgroup" ]; then
    chown -R "$user:" "$cgroup"
    echo "$BASHPID" >"$cgroup/cgroup.procs"
  fi
  exec setpriv --reuid="$user" --regid="$user" --clear-groups \
    env HOME="$home" USER="$user" LOGNAME="$user" SHELL=/bin/bash PATH="$path" npm_config_registry="$(npm config get registry)" \
    "$@"
)
