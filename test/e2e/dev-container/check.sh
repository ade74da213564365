#!/usr/bin/env bash
# Runs in the dev container, in the clone: doctor, a NetworkPolicy goal, all of shipyard, and a class.
# Prints a line for each. Exits with 0 if all work, 1 if one doesn't, and 2 if it couldn't run.
clone=$PWD workspace=$PWD/my-cluster log=$(mktemp) failed=0
course() { node "$clone/bin/start.mjs" "$@"; }
verdict() { if [ "$1" = 0 ]; then echo "ok    $2"; else echo "FAIL  $2"; tail -n 30 "$log"; failed=1; fi; }
# Passes once the goal is reached, or once the output names the stage in $2.
reached() {
  for _ in 1 2 3; do
    course cluster goal "$1" --check >"$log" 2>&1 && return
    [ -n "${2:-}" ] && grep -qi "stage $2" "$log" && return
  done
  return 1
}
start() { course cluster goal "$1" --no-wait >"$log" 2>&1 && kubectl config set-context --current --namespace "$1" >/dev/null; }
ship() {
  sed -i "s/greeting = .*/greeting = 'Ahoy, version $2';/" server.js
  rm -f ./*.log
  node build.js "shipyard:$1" && course cluster load "$PWD/image.tar" || return
  if [ "$1" = 1 ]; then
    kubectl create deployment shipyard --replicas=2 --image=shipyard:1
    kubectl expose deployment shipyard --port=80 --target-port=8080
  else kubectl set image deployment/shipyard "*=shipyard:$1"; fi
  kubectl rollout status deployment shipyard --timeout=200s
} >"$log" 2>&1

[ "$(grep -cE '^Cap(Prm|Eff|Bnd):\s0+$' /proc/self/status)" = 3 ]; verdict $? 'no capabilities'
helm version >"$log" 2>&1; verdict $? helm

course init "$workspace" >/dev/null && cd "$workspace" || exit 2
course doctor | grep -E '^\S+ +(sandbox|pods|services|images|nftables) ' >"$log"
[ "$(grep -c '^✓' "$log")" = 5 ]; verdict $? doctor

course cluster up >/dev/null || exit 2
trap 'cd "$workspace" && course cluster down >/dev/null' EXIT
unset KUBECONFIG; settings=$(course cluster env) && eval "$settings"
[ -s "$KUBECONFIG" ] || exit 2

source <(sed '/^# reaches/,$d' "$clone/cluster/goals/bank/plays.sh")
start bank && lock >"$log" && reached bank; verdict $? bank
course cluster goal bank --leave >/dev/null

start shipyard && cd shipyard && ship 1 1 && reached shipyard 2 && ship 2 2 && reached shipyard 3 &&
  sed -i "s/ignored = \[/ignored = ['.env', /" build.js && ship 3 2 && reached shipyard
verdict $? shipyard

cd "$workspace" && cp "$clone/grader/answer-keys/start/warm-up/reference.ts" start/warm-up.ts
mkdir -p "$workspace-class/in" && course hand-in --from 'Ada Abel, 1001' --out "$workspace-class/in" >/dev/null
(cd "$workspace-class" && course class grade in --out results) >"$log" 2>&1 && grep -q 'passed 1,' "$log"
verdict $? 'class grade'
exit "$failed"
