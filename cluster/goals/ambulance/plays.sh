count() { kubectl get --raw /metrics | awk "/dispatched_requests_total.*$1/ { sum += \$NF } END { print sum + 0 }"; }
grows() { local before; before=$(count "$1"); until [ "$(count "$1")" -gt "$before" ]; do sleep 1; done; }
subject() { kubectl patch flowschema "$1" --type json -p "[{op: replace, path: /spec/rules/0/subjects/0, value: $2}]"; }

# reaches: a lower precedence, and the metrics show it
grows ambulance-slow
kubectl patch flowschema ambulance-calls -p '{"spec": {"matchingPrecedence": 1500}}'
grows ambulance-urgent

# reaches: the wide schema names only the statistics
subject ambulance-office '{kind: User, user: {name: "system:serviceaccount:ambulance:statistics"}}'

# misses: the wide schema is deleted
# says: `statistics` don't run
kubectl delete flowschema ambulance-office

# misses: all other accounts become urgent
# says: would also run
subject ambulance-office '{kind: ServiceAccount, serviceAccount: {namespace: ambulance, name: statistics}}'
subject ambulance-calls '{kind: Group, group: {name: "system:serviceaccounts:ambulance"}}'

# misses: the schema comes first, but its level is gone
# says: `dispatch` don't run
kubectl delete prioritylevelconfiguration ambulance-urgent
kubectl patch flowschema ambulance-calls -p '{"spec": {"matchingPrecedence": 1500}}'
kubectl wait flowschema ambulance-calls --for condition=Dangling
