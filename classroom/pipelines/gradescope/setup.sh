#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder image. Zip it together with run_autograder and the course's tarball.
set -euo pipefail
tarballs=("${AUTOGRADER_ROOT:-/autograder}"/source/my-cluster-course-*.tgz)
if [ ${#tarballs[@]} -ne 1 ] || [ ! -f "${tarballs[0]}" ]; then
  echo "The autograder's zip needs exactly one my-cluster-course-VERSION.tgz. Put it next to setup.sh and upload the zip again." >&2
  exit 1
fi
apt-get update -qq
apt-get install -y -qq curl ca-certificates util-linux
curl -fsSL https://deb.nodesource.com/setup_24.x | bash -
apt-get install -y -qq nodejs
npm install --prefix /opt/course "${tarballs[0]}"
