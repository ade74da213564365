server() { kubectl patch deployment tea -p "spec: {template: {spec: {containers: [{name: tea, $1}]}}}"; }
limits() { kubectl patch deployment tea -p "spec: {strategy: {rollingUpdate: {$1}}}"; }
probe() { server "readinessProbe: {\$patch: replace, periodSeconds: 1, $1}"; }
pre_stop() { server "lifecycle: {preStop: {\$patch: replace, $1}}"; }
healthz='httpGet: {path: /healthz, port: 8080}'
pot='httpGet: {path: /pot, port: 8080}'

# reaches: a probe and a hook, and then a probe that orders a pot
kubectl patch deployment tea -p '
spec:
  strategy: {rollingUpdate: {maxUnavailable: 0}}
  template:
    spec:
      containers:
      - name: tea
        readinessProbe:
          httpGet: {path: /healthz, port: 8080}
          periodSeconds: 1
        lifecycle: {preStop: {sleep: {seconds: 6}}}'
# then passes
kubectl patch deployment tea -p '
spec:
  strategy: {rollingUpdate: {maxUnavailable: 0}}
  template:
    spec:
      containers:
      - name: tea
        readinessProbe:
          $patch: replace
          httpGet: {path: /pot, port: 8080}
          periodSeconds: 1
          timeoutSeconds: 6'

# reaches: half of each fix, and a strategy whose next rollout stalls
limits 'maxUnavailable: 0'
pre_stop 'sleep: {seconds: 6}'
probe 'tcpSocket: {port: 8080}'
# then says: /cup: HTTP 503
server 'lifecycle: null'
probe "$healthz"
# then says: /pot: dropped by the server
pre_stop 'sleep: {seconds: 6}'
kubectl rollout status deployment tea
kubectl patch deployment tea -p 'spec: {minReadySeconds: 300}'
# then says: made no progress
kubectl patch deployment tea -p 'spec: {minReadySeconds: 0}'
kubectl rollout undo deployment tea
# then passes
probe 'httpGet: {path: /cup, port: 8080}'
# then says: /pot: HTTP 500
kubectl set image deployment tea tea=course-tea:friday
# then says: set to the broken release
kubectl set image deployment tea tea=course-tea:1
probe "$pot, timeoutSeconds: 6"

# misses: a strategy that removes every old Pod first
# says: /cup: reached no server
probe "$healthz"
kubectl patch deployment tea -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'

# reaches: terminating Pods that cover the warm-up, and then a startup probe that runs a command
pre_stop 'exec: {command: [sleep, "20"]}'
probe 'tcpSocket: {port: 8080}, initialDelaySeconds: 7'
# then passes
server 'readinessProbe: null, startupProbe: {exec: {command: [curl, -f, "http://localhost:8080/pot"]}, periodSeconds: 2, timeoutSeconds: 8, failureThreshold: 30}'
# then says: without a single available Pod
limits 'maxUnavailable: 1'
pre_stop 'sleep: {seconds: 6}'
