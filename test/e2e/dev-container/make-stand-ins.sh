#!/usr/bin/env bash
# Makes what the dev container's build would download, and a copy of the course, in the current
# directory. Takes buildah's storage options. dev-container.test.ts sets the variables.
set -euo pipefail
storage=("$@")
build() { buildah "${storage[@]}" build -q --pull-never --isolation chroot -t "$1" -f - context; }

mkdir context clone linux-amd64
cp "$NODE" "$KUBECTL" context/
cp -r "$NPM" context/npm
mmdebstrap -q --variant=apt --include=libatomic1 --keyring="$KEYRING" --dpkgopt=force-unsafe-io \
  --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' \
  bookworm context/debian.tar 'deb http://deb.debian.org/debian bookworm main'
build docker.io/library/node:26-bookworm-slim <<'END'
FROM scratch
ADD debian.tar /
COPY node /usr/local/bin/
COPY npm /usr/local/lib/node_modules/npm
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
RUN useradd --uid 1000 --create-home node && cd /usr/local/bin && \
  ln -s ../lib/node_modules/npm/bin/npm-cli.js npm && ln -s ../lib/node_modules/npm/bin/npx-cli.js npx
END
build registry.k8s.io/kubectl:v1.34.3 <<'END'
FROM scratch
COPY kubectl /bin/
END

cp "$HELM" linux-amd64/
tar -c linux-amd64 | gzip -1 >helm.tar.gz

git -c safe.directory="$COURSE" -C "$COURSE" ls-files -z --cached --others --exclude-standard |
  tar -C "$COURSE" --null --ignore-failed-read -cT - | tar -xC clone
chown -R 1000:1000 clone
