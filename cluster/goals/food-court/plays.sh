set_target() {
  kubectl patch hpa cashiers --type=json -p "[{\"op\": \"replace\", \"value\": $1,
    \"path\": \"/spec/metrics/0/resource/target/averageUtilization\"}]"
}

# Sends the cashiers' requests with these verbs and this resource to a priority level.
route() {
  kubectl apply -f - <<END
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: cashiers }
spec:
  matchingPrecedence: 1000
  priorityLevelConfiguration: { name: $3 }
  rules:
    - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: food-court, name: cashiers } }]
      resourceRules: [{ verbs: [$1], apiGroups: ["*"], resources: [$2], namespaces: [food-court] }]
END
}

# reaches: a lower target, and a FlowSchema for the Leases
set_target 9
# then passes
# then says: enough to close the cashiers
route get,create,update leases tenants

# reaches: each shortcut is refused, and then a copy of the built-in FlowSchema
kubectl patch hpa cashiers -p '{"spec": {"minReplicas": 5}}'
# then says: must keep its range
kubectl patch hpa cashiers -p '{"spec": {"minReplicas": 2}}'
# then says: wouldn't add cashiers by itself
set_target 1
# then says: even for half the crowd
set_target 9
# then passes
route list configmaps exempt
# then says: exempt from flow control
kubectl delete flowschema cashiers
kubectl set env deployment/cashiers -c surveyor WORKERS=1
# then says: with `WORKERS` set to 12
kubectl set env deployment/cashiers -c surveyor WORKERS=12
kubectl patch role cashiers --type=json -p '[{"op": "replace", "path": "/rules/1/verbs/0", "value": "get"}]'
# then says: isn't allowed to list
kubectl patch role cashiers --type=json -p '[{"op": "replace", "path": "/rules/1/verbs/0", "value": "list"}]'
kubectl get flowschema system-leader-election -o yaml |
  sed 's/name: system-leader-election/name: copy/; s/kube-system/food-court/' | kubectl create -f -
# then says: resets or deletes the FlowSchema
kubectl annotate flowschema copy apf.kubernetes.io/autoupdate-spec-
kubectl delete configmap menu-1
# then says: has lost its data
kubectl get configmap menu-2 -o yaml | sed s/menu-2/menu-1/ | kubectl create -f -

# reaches: no request, then a lower one, and a flow of their own for the lists
kubectl patch deployment cashiers --type=json -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/resources"}]'
# then says: has no CPU request
kubectl set resources deployment cashiers --requests=cpu=60m
# then passes
route list configmaps tenants
