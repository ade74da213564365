apiVersion: v1
kind: Pod
metadata: { name: projector }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: show
      image: busybox
      command: [sh, -c, 'echo "The show begins."; exec sleep 86400']
      resources:
        requests: { cpu: 100m, memory: 64Mi }
        limits: { cpu: 100m, memory: 64Mi }
