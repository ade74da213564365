# reaches: all variables from a Secret
kubectl create secret generic hours --from-literal=OPEN=10:00
kubectl patch deployment museum -p 'spec: {template: {spec: {containers: [{name: entrance, env: null, envFrom: [{secretRef: {name: hours}}]}]}}}'

# misses: the time is corrected after the container has started
# says: isn't `10:00`
kubectl create configmap hours --from-literal=open=9:00
kubectl rollout status deployment/museum
kubectl patch configmap hours -p 'data: {open: "10:00"}'
