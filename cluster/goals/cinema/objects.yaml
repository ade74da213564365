apiVersion: apps/v1
kind: Deployment
metadata: { name: tickets-blue }
spec:
  replicas: 2
  selector: { matchLabels: { app: tickets, color: blue } }
  template:
    metadata: { labels: { app: tickets, color: blue } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: tickets
          image: web:1
          ports: [{ containerPort: 8080 }]
---
apiVersion: v1
kind: Service
metadata: { name: tickets }
spec:
  selector: { app: tickets }
  ports: [{ port: 8080 }]
---
apiVersion: v1
kind: Pod
metadata: { name: customer }
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers:
    - name: customer
      image: busybox
      command:
        - sh
        - -c
        - |
          ask() { answer=$(curl -s -m 3 http://tickets:8080); }
          until ask; do sleep 0.5; done
          missed=0
          while [ "$missed" -lt 3 ]; do
            if ask; then
              missed=0 version=${answer#*\(} version=${version%%\)*}
              [ "$version" = "$last" ] || echo "I'm getting my tickets from $version."
              last=$version
            else missed=$((missed + 1)); fi
            sleep 0.5
          done
          echo "Three requests in a row failed. I'm going home."
          exit 1
