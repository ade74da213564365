scale() { kubectl scale statefulset ledger --replicas "$1"; }
remove_claims() {
  scale 0
  kubectl delete pvc --all
}
reserve() {
  kubectl patch pv "$1" -p "spec: {claimRef: {namespace: counting-house, name: $2, uid: null}}"
}
restore_disks() {
  remove_claims
  reserve disk-c data-ledger-0
  reserve disk-a data-ledger-1
  reserve disk-b data-ledger-2
  scale 3
}
# Creates a shard's claim, which asks for a particular volume.
claim() {
  echo "apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data-ledger-$1}
spec: {storageClassName: ledger-disks, volumeName: $2, accessModes: [ReadWriteOnce],
  resources: {requests: {storage: 2Gi}}}" | kubectl create -f -
}
free_disks() { kubectl patch pv disk-a disk-b disk-c -p 'spec: {claimRef: null}'; }
strategy() { kubectl patch statefulset ledger --type merge -p "spec: {updateStrategy: $1}"; }
version() { kubectl set env statefulset ledger "VERSION=$1"; }
canary() {
  strategy '{type: RollingUpdate, rollingUpdate: {partition: 2}}'
  version 2
}
in_rack() { kubectl exec ds/rack -- sh -c "cd \$POD_FILES/ && $1"; }
silent_node() { kubectl get nodes | awk '/NotReady/ { print $1 }'; }
power_off() { in_rack "echo off > power/$(silent_node)"; }
out_of_service() {
  kubectl taint node "$(silent_node)" node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
}
delete_stranded() {
  kubectl delete pods -l app=ledger --field-selector "spec.nodeName=$(silent_node)" "$@"
}

# reaches: reserve the disks, set a partition, and fence the node before tainting it
restore_disks
# then passes
canary
kubectl delete pod ledger-2
# then passes
power_off
out_of_service

# reaches: claims that name their disks, a rollback before the canary, and a forced deletion
remove_claims
claim 0 disk-c
claim 1 disk-a
claim 2 disk-b
kubectl wait --for=create event --field-selector reason=FailedBinding --timeout=60s
free_disks
scale 3
# then passes
version 1
kubectl delete pod ledger-2
canary
# then passes
power_off
delete_stranded --wait=false
# then says: `ledger-0` is still on
course cluster start kubelet "$(silent_node)"
kubectl wait nodes --all --for=condition=Ready --timeout=60s
# then says: this stage began again
power_off
delete_stranded --force

# misses: a forged disk, mixed-up disks, OnDelete, and a node that's still writing
# says: was written twice
kubectl wait pod ledger-0 --for=create --timeout=60s
kubectl wait pod ledger-0 --for=jsonpath='{.status.phase}'=Running --timeout=60s
kubectl exec ledger-0 -- sh -c 'cd $POD_FILES/data && echo ledger-0 > owner && seq 120 > rows'
reserve disk-a data-ledger-1
reserve disk-b data-ledger-2
kubectl delete pod ledger-0
# then says: `ledger-0` is ready, but it hasn't added a row
remove_claims
free_disks
scale 3
kubectl wait pvc data-ledger-0 --for=create --timeout=60s
kubectl wait pvc data-ledger-0 --for=jsonpath='{.spec.volumeName}'=disk-a --timeout=60s
# then says: 0 of 3 Pods are ready
restore_disks
# then passes
strategy '{type: OnDelete, rollingUpdate: null}'
version 2
kubectl delete pod ledger-2
# then says: `ledger-0` is writing `v2` rows
strategy '{type: RollingUpdate}'
version 1
kubectl rollout status statefulset ledger
canary
# then passes
out_of_service
