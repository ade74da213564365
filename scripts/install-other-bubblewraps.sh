#!/usr/bin/env bash
# Unpacks bubblewrap 0.8 and 0.12 into /usr/local/lib/other-bubblewraps, and leaves the system's own
# alone. Debian 12 was released with the first, and got the second as a security update.
set -euo pipefail
target=/usr/local/lib/other-bubblewraps
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chown _apt "$work"
cd "$work"
mkdir -p lists/partial
for suite in 'debian bookworm' 'debian-security bookworm-security'; do
  echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/$suite main"
done >sources.list
options=(-qq -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$work/lists"
  -o "Dir::Cache=$work" -o Dir::State::Status=/dev/null)
apt-get "${options[@]}" update
for version in 0.8 0.12; do
  apt-get "${options[@]}" download "bubblewrap=$version.*"
  dpkg-deb -x bubblewrap_"$version".*.deb "$version"
  install -D "$version/usr/bin/bwrap" "$target/$version/bwrap"
done
