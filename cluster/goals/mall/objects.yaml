apiVersion: apps/v1
kind: Deployment
metadata: { name: shops }
spec:
  replicas: 1
  selector: { matchLabels: { app: shops } }
  template:
    metadata: { labels: { app: shops } }
    spec:
      containers:
        - name: shops
          image: web:1
          ports: [{ containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: shops }
spec:
  selector: { app: shops }
  ports: [{ port: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: login }
spec:
  replicas: 1
  selector: { matchLabels: { app: login } }
  template:
    metadata: { labels: { app: login } }
    spec:
      containers:
        - name: login
          image: web:1
          ports: [{ containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: login }
spec:
  selector: { app: login }
  ports: [{ port: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cinema }
spec:
  replicas: 1
  selector: { matchLabels: { app: cinema } }
  template:
    metadata: { labels: { app: cinema } }
    spec:
      containers:
        - name: cinema
          image: web:1
          ports: [{ containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: cinema }
spec:
  selector: { app: cinema }
  ports: [{ port: 8080 }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: mall }
spec:
  ingressClassName: course
  rules:
    - host: '*.mall.example'
      http:
        paths:
          - path: /staff
            pathType: Exact
            backend: { service: { name: login, port: { number: 8080 } } }
          - path: /
            pathType: Prefix
            backend: { service: { name: shops, port: { number: 8080 } } }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: cinema }
spec:
  ingressClassName: course
  rules:
    - host: cinema.mall.example
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: { service: { name: cinema, port: { number: 8080 } } }
