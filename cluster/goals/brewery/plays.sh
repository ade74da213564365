pour() {
  kubectl apply -f - <<EOF
apiVersion: apps/v1
kind: Deployment
metadata: { name: tap-canary }
spec:
  selector: { matchLabels: { app: tap, track: canary } }
  template:
    metadata: { labels: { app: tap, track: canary } }
    spec:
      containers: [{ name: tap, image: "web:2" }]
EOF
  kubectl set selector service tap "$1"
  kubectl scale deployment tap --replicas=3
}

# reaches: the third hint
pour app=tap

# misses: the Service does not select the canary
# says: `tap-canary` served 0 and `tap` served 20
pour app=tap,track=stable

# misses: a label that only today's Pods have
# says: wouldn't select the Pods of `tap-canary` after a rollout
pour serves=beer
kubectl rollout status deployment tap-canary
# The fourth Pod of tap can go meanwhile.
kubectl label pods --all serves=beer || true
