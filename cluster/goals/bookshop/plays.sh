change() {
  kubectl patch deployment shop -p "spec: {template: {spec: {containers: [{name: shop, $1}]}}}"
  kubectl rollout status deployment shop
}
own='{httpGet: {path: /}}'
rewrite() {
  kubectl get configmap shop -o json | sed "$1" | kubectl replace -f -
  kubectl rollout restart deployment shop
  kubectl rollout status deployment shop
}

# reaches: both probes test only the shop, while the backup is still running
change "livenessProbe: $own, readinessProbe: $own"

# reaches: the health check no longer queries the database
kubectl delete job backup
rewrite 's|proxy_pass http://database/ping|return 200 ok|'

# misses: the probes wait longer than a slow query takes
# says: whatever its timeout
kubectl delete job backup
change 'livenessProbe: {timeoutSeconds: 15}, readinessProbe: {timeoutSeconds: 15}'

# misses: only the liveness probe is fixed
# says: no Pod of `shop` was ready
kubectl delete job backup
change "livenessProbe: $own"

# misses: only the readiness probe is fixed
# says: the kubelet restarted a container
kubectl delete job backup
change "readinessProbe: $own"

# misses: the probes are removed
# says: Nothing would restart a container
change 'livenessProbe: null, readinessProbe: null'

# misses: the liveness probe only opens a connection
# says: A TCP probe wouldn't notice a hang
change "livenessProbe: {httpGet: null, tcpSocket: {port: 80}}, readinessProbe: $own"

# misses: the liveness probe tolerates any number of failures
# says: It could take 4000 seconds
change "livenessProbe: {failureThreshold: 1000}, readinessProbe: $own"

# misses: the shop no longer uses the database at all
# says: don't get a response from the database
rewrite 's|proxy_pass http://database/[a-z]*|return 200 ok|g'
