apiVersion: v1
kind: Pod
metadata: {name: wrong}
spec: {containers: [{name: a, imagee: nginx}]}
