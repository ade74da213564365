probe() {
  kubectl patch deployment clinic --type json \
    -p '[{"op": "replace", "path": "/spec/template/spec/containers/0/readinessProbe", "value": '"$1"'}]'
}

# reaches: the probe asks the right port
probe '{"httpGet": {"path": "/", "port": 8080}, "periodSeconds": 1}'

# misses: a probe that runs true
# says: would count as ready
probe '{"exec": {"command": ["true"]}, "periodSeconds": 1}'

# reaches: a command asks for the page
probe '{"exec": {"command": ["sh", "-c", "curl -sf http://$(hostname -i):8080/"]}, "periodSeconds": 1, "timeoutSeconds": 5}'

# misses: a probe that finds a file from the start of the container
# says: would count as ready
kubectl patch deployment clinic -p '
spec:
  template:
    spec:
      volumes: [{name: notes, emptyDir: {}}]
      containers:
        - name: doctor
          volumeMounts: [{name: notes, mountPath: /notes}]
          lifecycle: {postStart: {exec: {command: [sh, -c, "echo open > $POD_FILES/notes/sign"]}}}
          readinessProbe: {httpGet: null, exec: {command: [sh, -c, "grep open $POD_FILES/notes/sign"]}}'

# misses: a quota leaves no room for the trial
# says: can't run a test Pod, because the cluster rejected it
kubectl create quota full --hard=pods=2
kubectl patch deployment clinic -p 'spec: {strategy: {type: Recreate, rollingUpdate: null}}'
probe '{"httpGet": {"path": "/", "port": 8080}, "periodSeconds": 1}'
