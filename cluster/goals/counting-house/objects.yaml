apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: ledger-disks }
provisioner: course/folder
---
# Each claimRef is that of a deleted claim. Without them, the best fit gives every shard a wrong disk.
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk-a }
spec:
  storageClassName: ledger-disks
  capacity: { storage: 2Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /goals/counting-house/disks/disk-a }
  claimRef: { namespace: counting-house, name: data-ledger-1, uid: 0b6f3c1e-52d4-4a97-8e30-7c19f4a2d865 }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk-b }
spec:
  storageClassName: ledger-disks
  capacity: { storage: 3Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /goals/counting-house/disks/disk-b }
  claimRef: { namespace: counting-house, name: data-ledger-2, uid: e47a90d3-1c68-4f25-b7d1-35a8c06e92fb }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk-c }
spec:
  storageClassName: ledger-disks
  capacity: { storage: 5Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /goals/counting-house/disks/disk-c }
  claimRef: { namespace: counting-house, name: data-ledger-0, uid: 92d15b7c-a803-46ef-9c54-d0e6317b48a2 }
---
# Stands in for the server room. It runs on both nodes, so that it survives the loss of either.
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: rack }
spec:
  selector: { matchLabels: { app: rack } }
  template:
    metadata: { labels: { app: rack } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: rack
          image: busybox
          command: [sleep, '8640000']
          volumeMounts:
            - { name: disks, mountPath: /disks }
            - { name: power, mountPath: /power }
      volumes:
        - name: disks
          hostPath: { path: /goals/counting-house/disks }
        - name: power
          hostPath: { path: /goals/counting-house/power }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ledger }
spec:
  serviceName: ledger
  replicas: 3
  selector: { matchLabels: { app: ledger } }
  template:
    metadata: { labels: { app: ledger } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: shard
          image: busybox
          env:
            - { name: VERSION, value: '1' }
            - { name: SHARD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: POD_UID, valueFrom: { fieldRef: { fieldPath: metadata.uid } } }
            - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
          command:
            - sh
            - -c
            - |
              trap exit TERM
              data="$POD_FILES/data"
              refuse() { echo "$1"; exec sleep 8640000; }
              is_off() { grep -qsi off "$POD_FILES/power/$NODE"; }
              rm -f "$POD_FILES/tmp/open"
              while is_off; do sleep 1; done
              case "$VERSION" in
                1 | 2) ;;
                *) refuse "There is no version '$VERSION'. VERSION must be 1 or 2." ;;
              esac
              [ -f "$data/owner" ] || refuse "This disk is empty. Where are my rows?"
              read -r owner < "$data/owner"
              [ "$owner" = "$SHARD" ] || refuse "This disk belongs to $owner."
              row=$(grep -c . "$data/rows")
              echo "Version $VERSION opened the ledger at row $row."
              touch "$POD_FILES/tmp/open"
              until is_off; do
                row=$((row + 1))
                echo "$row v$VERSION $NODE ${POD_UID%%-*}" >> "$data/rows"
                sleep 1
              done
          startupProbe:
            exec: { command: [sh, -c, 'test -f "$POD_FILES/tmp/open"'] }
            periodSeconds: 1
            failureThreshold: 8640000
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: power, mountPath: /power, readOnly: true }
      volumes:
        - name: power
          hostPath: { path: /goals/counting-house/power }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        storageClassName: ledger-disks
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
