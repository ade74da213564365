apiVersion: v1
kind: Pod
metadata: {name: wrong}
spec: {containers: [{name: a, image: nginx, ports: [{containerPort: 80000}]}]}
