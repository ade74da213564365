apiVersion: v1
kind: Service
metadata: { name: market }
spec:
  selector: { app: market }
  ports: [{ port: 18080, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: market }
spec:
  # The market opens once node-1 can run its Pod.
  replicas: 0
  selector: { matchLabels: { app: market } }
  template:
    metadata: { labels: { app: market } }
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - { key: kubernetes.io/hostname, operator: In, values: [node-1] }
      containers:
        - name: stall
          image: web:1
          ports: [{ containerPort: 8080 }]
          readinessProbe:
            httpGet: { path: /, port: 8080 }
            initialDelaySeconds: 3
            periodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata: { name: customer }
spec:
  nodeName: node-2
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  containers:
    - name: customer
      image: busybox
      command:
        - sh
        - -c
        - |
          ask() {
            if command -v curl > /dev/null; then curl -s -m 2 -o /dev/null "http://$1:18080"
            else wget -q -T 2 -O /dev/null "http://$1:18080"; fi
          }
          # When Pods share this computer's network, the Service name doesn't resolve.
          until ask "$place"; do
            for place in market "$MARKET_SERVICE_HOST" 127.0.0.1; do ask "$place" && break; done
            sleep 0.2
          done
          echo "The market is open. I'm buying something ten times a second."
          served=0 missed=0
          while [ "$missed" -lt 10 ]; do
            if ask "$place"; then served=$((served + 1)) missed=0; else missed=$((missed + 1)); fi
            [ $((served % 100)) = 0 ] && [ "$missed" = 0 ] && echo "I've been served $served times."
            sleep 0.1
          done
          echo "After $served purchases, I got no response for a second. I'm going home."
          exit 1
