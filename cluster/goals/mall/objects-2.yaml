apiVersion: v1
kind: Namespace
metadata: { name: mall-depot }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: stock, namespace: mall-depot }
spec:
  replicas: 1
  selector: { matchLabels: { app: stock } }
  template:
    metadata: { labels: { app: stock } }
    spec:
      containers:
        - name: stock
          image: http-echo
          args: [-listen=:8080, '-text=In stock today: 40 umbrellas']
          ports: [{ containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: stock, namespace: mall-depot }
spec:
  selector: { app: stock }
  ports: [{ port: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: stock }
spec:
  replicas: 1
  selector: { matchLabels: { app: stock } }
  template:
    metadata: { labels: { app: stock } }
    spec:
      containers:
        - name: stock
          image: http-echo
          args: [-listen=:8080, '-text=In stock last summer: 12 deckchairs']
          ports: [{ containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: stock }
spec:
  selector: { app: stock }
  ports: [{ port: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: checkout }
spec:
  replicas: 1
  selector: { matchLabels: { app: checkout } }
  template:
    metadata: { labels: { app: checkout } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: checkout
          image: busybox
          command: [sh, -c, 'while true; do curl -sS -m 2 http://stock:8080; sleep 3; done']
