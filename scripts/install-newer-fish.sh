#!/usr/bin/env bash
# Unpacks the newest fish from Debian unstable into /usr/local/lib/newer-fish. Only the tests that
# ask for it use it, so it isn't on the PATH. The system's packages and sources stay as they are, so
# it brings its own C library.
set -euo pipefail
target=/usr/local/lib/newer-fish
[ ! -d "$target/bin" ] || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chown _apt "$work"
cd "$work"
mkdir -p lists/partial
echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian sid main' >sources.list
options=(-qq -o "Dir::Etc::SourceList=$work/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$work/lists"
  -o "Dir::Cache=$work" -o Dir::State::Status=/dev/null)
apt-get "${options[@]}" update
apt-get "${options[@]}" download fish fish-common libc6 libgcc-s1 libpcre2-32-0 libpcre2-8-0
for package in *.deb; do dpkg-deb -x "$package" "$target"; done
mkdir "$target/bin"
loader=$(echo "$target"/usr/lib/*-linux-gnu/ld-linux*.so.*)
printf '#!/bin/sh\nexec %s --library-path %s %s "$@"\n' "$loader" "$(dirname "$loader")" "$target/usr/bin/fish" >"$target/bin/fish"
chmod +x "$target/bin/fish"
