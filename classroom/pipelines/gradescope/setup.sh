#!/usr/bin/env bash
# Gradescope runs this once, when it builds the autograder image. See docs/pipelines.md in the course package.
set -euo pipefail
source=${AUTOGRADER_ROOT:-/autograder}/source
tarballs=("$source"/my-cluster-course-*.tgz)
if [ ${#tarballs[@]} -ne 1 ] || [ ! -f "${tarballs[0]}" ]; then
  echo "The autograder's zip needs exactly one my-cluster-course-VERSION.tgz. Put it next to setup.sh and upload the zip again." >&2
  exit 1
fi
# An overlooked week-01.json would grade everyone on the whole course.
json=("$source"/*.json)
if [ -f "${json[0]}" ] && [ ! -f "$source/assignment.json" ]; then
  echo "The autograder's zip has ${json[0]##*/}, but no assignment.json. Rename the assignment and upload the zip again." >&2
  exit 1
fi
apt-get update -qq
apt-get install -y -qq curl ca-certificates libatomic1 util-linux
curl -fsSL https://deb.nodesource.com/setup_26.x | bash -
apt-get install -y -qq nodejs
npm install --prefix /opt/course "${tarballs[0]}"
# Report a mistake in the assignment now, not when the first student submits.
if [ -f "$source/assignment.json" ]; then
  "${COURSE:-/opt/course/node_modules/.bin/course}" class assignment "$source/assignment.json"
fi
