apiVersion: apps/v1
kind: Deployment
metadata: { name: tent }
spec:
  replicas: 1
  selector: { matchLabels: { app: tent } }
  template:
    metadata: { labels: { app: tent } }
    spec:
      terminationGracePeriodSeconds: 1
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector: { matchLabels: { noise: loud } }
              topologyKey: topology.kubernetes.io/zone
      containers: [{ name: camper, image: web:1 }]
---
# Scaled up once the tent has a node.
apiVersion: apps/v1
kind: Deployment
metadata: { name: band }
spec:
  replicas: 0
  selector: { matchLabels: { app: band } }
  template:
    metadata: { labels: { app: band, noise: loud } }
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{ name: drummer, image: web:1 }]
