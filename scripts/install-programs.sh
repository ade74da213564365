#!/usr/bin/env bash
# Installs the programs that the end-to-end tests need, on Debian or Ubuntu. Needs root.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive
apt-get update -qq
apt-get install -y -qq --no-install-recommends etcd-server etcd-client bubblewrap iproute2 iptables procps \
  tmux zsh fish curl wget bind9-dnsutils postgresql >/dev/null
# Without it, the tests of pages say that they are skipped.
apt-get install -y -qq --no-install-recommends chromium >/dev/null || echo "Chromium cannot be installed here."
