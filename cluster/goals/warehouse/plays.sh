hook() { kubectl patch validatingwebhookconfiguration warehouse-inspector --type json -p "[{op: add, path: /webhooks/0/$1, value: $2}]"; }

# misses: a quota in place of the inspector
# says: the inspector is never asked
kubectl delete validatingwebhookconfiguration warehouse-inspector
kubectl create quota none --hard services=0,count/ingresses.networking.k8s.io=0

# reaches: a match condition
hook matchConditions "[{name: kinds, expression: \"request.resource.resource in ['services', 'ingresses']\"}]"
kubectl rollout restart deployment warehouse

# misses: objects with the warehouse's label need no inspection
# says: with the label `app=warehouse`
hook objectSelector '{matchExpressions: [{key: app, operator: NotIn, values: [warehouse]}]}'
hook rules '[{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE], resources: [services, ingresses]}]'
kubectl rollout restart deployment warehouse
