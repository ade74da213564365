car=$(kubectl logs villa -c gardener --previous | tr -dc 0-9)
code=$(kubectl get pod villa -o jsonpath='{..lastState.terminated.exitCode}')
kubectl create configmap evidence --from-literal=car="$car" --from-literal=exit-code="$code"

# reaches: the previous log, and kubectl debug
kubectl debug villa --image=busybox -- wget -qO- http://localhost:8080/alibi

# reaches: a shell in the ephemeral container
echo 'curl -s localhost:8080/alibi; exit' | kubectl debug villa -i --image=busybox -- sh

# misses: the answer is only printed
# says: hasn't received a request
kubectl debug villa --image=busybox -- echo 'villa (web:1) answers GET /alibi'
