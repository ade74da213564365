pick() {
  kubectl create job picking --image=busybox --dry-run=client -o yaml -- sh -c 'sleep 3; echo picked' |
    kubectl patch --local -f - -o yaml -p '{"spec": {"completions": 4, "backoffLimit": 2, '"$1"'}}' |
    kubectl create -f -
}

# reaches: a Job with the four fields
pick '"parallelism": 2, "activeDeadlineSeconds": 120'

# misses: all rows at once, and the number is corrected afterwards
# says: Pods ran at the same time
pick '"parallelism": 4, "activeDeadlineSeconds": 120'
kubectl wait job picking --for condition=Complete --timeout 60s
kubectl patch job picking -p '{"spec": {"parallelism": 2}}'
