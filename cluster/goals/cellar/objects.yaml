apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: cellar-shelves }
provisioner: course/folder
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: cellar-shelf }
spec:
  storageClassName: cellar-shelves
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /goals/cellar, type: DirectoryOrCreate }
  # The deleted claim.
  claimRef: { namespace: cellar, name: wine, uid: 5c1f0a52-7d3e-4b86-9a41-e2c07b6d38f9 }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: wine }
spec:
  storageClassName: cellar-shelves
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
# Fills the old volume, and is removed before the goal starts.
apiVersion: v1
kind: Pod
metadata: { name: winemaker }
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: winemaker
      image: busybox
      command: [sh, -c, 'echo "120 bottles of red wine" > "$POD_FILES/data/wine.txt"; exec sleep 600']
      readinessProbe:
        exec: { command: [sh, -c, 'test -s "$POD_FILES/data/wine.txt"'] }
        periodSeconds: 1
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes:
    - name: data
      hostPath: { path: /goals/cellar, type: DirectoryOrCreate }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cellar }
spec:
  replicas: 1
  selector: { matchLabels: { app: cellar } }
  template:
    metadata: { labels: { app: cellar } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: keeper
          image: busybox
          command:
            - sh
            - -c
            - cat "$POD_FILES/data/wine.txt" 2> /dev/null || echo "The cellar is empty."; exec sleep 86400
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: wine }
