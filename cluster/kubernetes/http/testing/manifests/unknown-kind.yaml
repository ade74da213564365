apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: wrong}
