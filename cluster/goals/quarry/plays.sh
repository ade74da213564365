claim() {
  echo '{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "stones"}, "spec": {'"$1"' "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}' | kubectl create -f -
  kubectl patch deployment quarry -p '{"spec": {"template": {"spec": {"volumes": [{"name": "data", "hostPath": null, "persistentVolumeClaim": {"claimName": "stones"}}]}}}}'
}
echo '{"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "quarry-stones"}, "spec": {"storageClassName": "quarry", "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "2Gi"}, "persistentVolumeReclaimPolicy": "Retain", "hostPath": {"path": "/goals/quarry"}}}' | kubectl create -f -

# reaches: a volume and a claim of the same class
claim '"storageClassName": "quarry",'

# misses: the claim names no class
# says: is bound to a different volume
claim ''
