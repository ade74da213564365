#!/usr/bin/env bash
# Installs the programs that the end-to-end tests need, on Debian or Ubuntu. Needs root.
# With --nightly, also installs the rest, so that no test is skipped.
# If a program can't be installed, its tests report that: see test/support/report-skipped.ts.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq --no-install-recommends etcd-server etcd-client bubblewrap iproute2 iptables nftables procps \
  git zip unzip tmux zsh fish ksh mksh curl wget bind9-dnsutils postgresql >/dev/null
# Docker's own packages provide a runc, and conflict with this one.
command -v runc >/dev/null || apt-get install -y -qq --no-install-recommends runc >/dev/null
# The tests start their own servers, so stop the ones that these packages start. Leave an earlier installation alone.
for service in mariadb redis-server; do
  [ ! -e /etc/init.d/$service ] || continue
  apt-get install -y -qq --no-install-recommends "${service%-server}-server" >/dev/null
  { systemctl disable --now $service || service $service stop; } >/dev/null 2>&1 || true
done
# Debian packages both browsers. Ubuntu has only snaps, but GitHub's runners come with both.
if ! command -v chromium-headless-shell >/dev/null; then
  apt-get install -y -qq --no-install-recommends chromium-headless-shell >/dev/null 2>&1 || command -v chromium >/dev/null || echo "Chromium cannot be installed here."
fi
if [ "${1:-}" = --nightly ] && ! command -v firefox >/dev/null; then
  apt-get install -y -qq --no-install-recommends firefox-esr >/dev/null || echo "Firefox cannot be installed here."
fi
if [ "${1:-}" = --nightly ]; then
  apt-get install -y -qq --no-install-recommends net-tools openssl perl >/dev/null
  # For the dev container's test.
  apt-get install -y -qq --no-install-recommends catatonit debian-archive-keyring >/dev/null
  # WebKitGTK stands in for Safari. It has no headless mode, so it needs a virtual display.
  apt-get install -y -qq --no-install-recommends webkit2gtk-driver xvfb >/dev/null || echo "WebKit cannot be installed here."
  # Debian 12's git can't read a reftable. Only those tests use this one, so it isn't on the PATH.
  [ -x /usr/local/lib/newer-git/bin/git ] ||
    micromamba create -y -q --always-copy -p /usr/local/lib/newer-git --override-channels -c conda-forge 'git>=2.45' ||
    echo "A newer git cannot be installed here: it needs micromamba and conda-forge."
  bash "$(dirname "$0")/install-newer-fish.sh" || echo "A newer fish cannot be installed here: it needs Debian's archive."
  bash "$(dirname "$0")/install-other-bubblewraps.sh" || echo "Other bubblewraps cannot be installed here: they need Debian's archive."
  apt-get install -y -qq --no-install-recommends nano vim vim-tiny neovim emacs-nox micro kakoune joe mc >/dev/null
  tools=/usr/local/lib/course-test-tools
  if [ -x "$tools/bin/hx" ] ||
    micromamba create -y -q --always-copy -p "$tools" --override-channels -c conda-forge actionlint docker-compose helix; then
    chmod -R a+rX "$tools"
    for tool in actionlint docker-compose hx; do command -v $tool >/dev/null || ln -s "$tools/bin/$tool" /usr/local/bin/; done
  else
    echo "actionlint, Docker Compose and Helix cannot be installed here: they need micromamba and conda-forge."
  fi
  # Only unpack Docker, because its package would start a daemon, or replace the one that's installed.
  download=$(mktemp -d)
  chown _apt "$download"
  (cd "$download" && apt-get download -qq docker.io containerd runc && mkdir -p /etc/docker &&
    for package in *.deb; do dpkg-deb -x "$package" /usr/local/lib/course-test-docker; done) || echo "Docker cannot be installed here."
  rm -rf "$download"
fi
# Extract only promtool, because installing the package would start a Prometheus server. Newer systems package promtool separately.
if ! command -v promtool >/dev/null && ! apt-get install -y -qq --no-install-recommends promtool >/dev/null 2>&1; then
  download=$(mktemp -d)
  chown _apt "$download"
  (cd "$download" && apt-get download -qq prometheus && dpkg-deb -x prometheus_*.deb files &&
    install -m 755 files/usr/bin/promtool /usr/local/bin/) || echo "promtool cannot be installed here."
  rm -rf "$download"
fi
# Without the Kubernetes programs, the comparisons with them are reported as skipped. /usr/local/bin is on every user's PATH.
kubernetes=/usr/local/lib/kubernetes-1.34.3
if [ -x "$kubernetes/bin/kube-apiserver" ] || { command -v micromamba >/dev/null &&
  micromamba create -y -q --always-copy -p "$kubernetes" --override-channels -c conda-forge kubernetes-server=1.34.3; }; then
  chmod -R a+rX "$kubernetes"
  ln -sf "$kubernetes"/bin/kube-{apiserver,controller-manager,proxy,scheduler} /usr/local/bin/
else
  echo "The Kubernetes programs cannot be installed here: they need micromamba and conda-forge."
fi
# Ordinary users can't build images without subordinate ids, so the tests get them ready-made.
bash "$(dirname "$0")/build-test-images.sh" "${1:-}" || echo "The test images cannot be built here."
