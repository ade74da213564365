configure() {
  kubectl create configmap opening --from-literal=HOURS=8-18
  kubectl create secret generic safe \
    --from-literal=code=aspirin-42
  kubectl set env deployment/pharmacy "$1"
  kubectl patch deployment pharmacy -p '
spec:
  template:
    spec:
      volumes: [{ name: safe, secret: { secretName: safe } }]
      containers:
      - name: counter
        volumeMounts: [{ name: safe, mountPath: /etc/safe }]'
}

# reaches: the third hint
configure --from=configmap/opening

# misses: the hours are written into the Deployment
# says: doesn't get the variable `HOURS` from `opening`
configure HOURS=8-18
