# reaches: create the missing class
kubectl create -f - <<EOF
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: $(kubectl get pvc grain -o jsonpath='{.spec.storageClassName}'), labels: {course/goal: granary}}, provisioner: course/folder, volumeBindingMode: WaitForFirstConsumer}
EOF

# misses: a folder of the node
# says: isn't on a PersistentVolume
kubectl patch deployment granary --type merge -p 'spec: {template: {spec: {volumes: [{name: data, hostPath: {path: /grain, type: DirectoryOrCreate}}]}}}'
kubectl rollout status deployment granary
