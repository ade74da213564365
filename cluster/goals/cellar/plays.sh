# Creates a claim, which asks for a particular volume if there's a second argument.
claim() {
  echo "apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $1}
spec: {storageClassName: cellar-shelves, volumeName: '$2', accessModes: [ReadWriteOnce],
  resources: {requests: {storage: 1Gi}}}" | kubectl create -f -
}
# Creates a volume on the old one's path, for a claim. The label gets it removed with the goal.
volume() {
  echo "apiVersion: v1
kind: PersistentVolume
metadata: {name: $1, labels: $labels}
spec: {storageClassName: cellar-shelves, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi},
  hostPath: {path: /goals/cellar}, claimRef: {namespace: cellar, name: $2}}" | kubectl create -f -
}
change() {
  kubectl patch deployment cellar -p "spec: {template: {spec: {$1}}}"
  kubectl rollout status deployment cellar
}
use() { change "volumes: [{name: data, persistentVolumeClaim: {claimName: $1}}]"; }
recover() {
  kubectl scale deployment cellar --replicas 0
  kubectl delete pvc wine
  kubectl patch pv cellar-shelf -p 'spec: {claimRef: {uid: null}}'
  claim wine
  kubectl scale deployment cellar --replicas 1
}
labels=$(kubectl get pv cellar-shelf -o 'jsonpath={.metadata.labels}')

# reaches: a new claim for the old volume
recover

# reaches: the volume is reserved for a claim with another name
kubectl patch pv cellar-shelf -p 'spec: {claimRef: {name: vintage, uid: null}}'
claim vintage cellar-shelf
use vintage

# reaches: the volume is freed for any claim
kubectl scale deployment cellar --replicas 0
kubectl delete pvc wine
kubectl patch pv cellar-shelf -p 'spec: {claimRef: null}'
claim wine
kubectl scale deployment cellar --replicas 1

# reaches: the volume gets a new claim's uid
claim vintage cellar-shelf
uid=$(kubectl get pvc vintage -o 'jsonpath={.metadata.uid}')
kubectl patch pv cellar-shelf -p "spec: {claimRef: {name: vintage, uid: $uid}}"
use vintage

# misses: the volume gets the bound claim's uid
# says: still points to the volume
uid=$(kubectl get pvc wine -o 'jsonpath={.metadata.uid}')
kubectl patch pv cellar-shelf -p "spec: {claimRef: {uid: $uid}}"

# misses: a second volume on the same path
# says: points to the volume `cellar-twin`
volume cellar-twin twin
claim twin
use twin

# misses: the volume is recreated
# says: has been deleted
kubectl delete pv cellar-shelf
volume cellar-shelf vintage
claim vintage
use vintage

# misses: the Pod mounts the path without a claim
# says: mounted through a claim
change 'volumes: [{name: data, persistentVolumeClaim: null, hostPath: {path: /goals/cellar}}]'

# misses: only an empty folder of the old volume
# says: finds no wine
recover
change 'containers: [{name: keeper, volumeMounts: [{mountPath: /data, subPath: new}]}]'
