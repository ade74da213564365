apiVersion: v1
kind: Service
metadata: { name: radio }
spec:
  selector: { app: radio }
  internalTrafficPolicy: Local
  ports: [{ port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: radio }
spec:
  selector: { matchLabels: { app: radio } }
  template:
    metadata: { labels: { app: radio } }
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: { antenna: vhf }
      containers: [{ name: radio, image: web:1, ports: [{ containerPort: 8080 }] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: lifeboat }
spec:
  # The setup scales it up once the radio works.
  replicas: 0
  selector: { matchLabels: { app: lifeboat } }
  template:
    metadata: { labels: { app: lifeboat } }
    spec:
      terminationGracePeriodSeconds: 1
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 75
        - key: standby
          operator: Exists
          effect: NoSchedule
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                  - { key: kubernetes.io/hostname, operator: In, values: [node-1] }
      containers:
        - name: crew
          image: busybox
          env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
          command:
            - sh
            - -c
            - |
              while :; do
                if curl -sf -m 2 radio >/dev/null; then
                  echo "on watch on $NODE"
                else
                  echo "on watch on $NODE, but the radio doesn't respond"
                fi
                sleep 5
              done
