# reaches: a claim with another name
kubectl patch pv dairy-cold-room -p 'spec: {claimRef: null}'
kubectl create -f - <<EOF
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: cream}, spec: {storageClassName: "", volumeName: dairy-cold-room, accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
EOF
kubectl patch deployment dairy -p 'spec: {template: {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: cream}}]}}}'

# misses: the volume's folder as a hostPath
# says: isn't mounted from the volume
kubectl patch deployment dairy --type merge -p 'spec: {template: {spec: {volumes: [{name: data, hostPath: {path: /goals/dairy, type: DirectoryOrCreate}}]}}}'
kubectl rollout status deployment dairy
