apiVersion: v1
kind: PersistentVolume
metadata: { name: dairy-cold-room }
spec:
  storageClassName: ""
  capacity: { storage: 5Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /goals/dairy, type: DirectoryOrCreate }
  # Keeps claims in other namespaces from taking it.
  claimRef: { namespace: dairy, name: milk }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: milk }
spec:
  storageClassName: ""
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: dairy }
spec:
  replicas: 1
  selector: { matchLabels: { app: dairy } }
  template:
    metadata: { labels: { app: dairy } }
    spec:
      containers:
        - name: cheesemaker
          image: web:1
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: milk }
