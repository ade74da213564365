bot() { echo system:serviceaccount:cloakroom:bot; }
source_of_token() {
  kubectl patch deployment bot --type json -p "[{op: replace, path: /spec/template/spec/volumes/0/projected/sources/0, value: $1}]"
}
allow() {
  kubectl -n "$1" create role "$2" --verb="$2" --resource="$3" $4
  kubectl -n "$1" create rolebinding "$2" --role="$2" --serviceaccount=cloakroom:bot
}
revoke() { kubectl -n "$1" delete role,rolebinding "$2"; }
policy() { kubectl patch validatingadmissionpolicy cloakroom --type merge -p "spec: {$1}"; }
match() { policy "matchConditions: [{name: user, expression: \"$1\"}]"; }
validate() { policy "validations: [{expression: \"$1\"}]"; }

# reaches: the hints
kubectl -n cloakroom patch deployment bot --type json -p '[{"op": "remove",
  "path": "/spec/template/spec/volumes/0/projected/sources/0/serviceAccountToken/audience"}]'
# then passes
kubectl -n cloakroom delete role,rolebinding bot
allow cloakroom patch deployments.apps/scale --resource-name=rail
allow cloakroom deletecollection jobs.batch
allow cloakroom watch configmaps --resource-name=tickets
allow lost-property list pods
# then passes
kubectl patch validatingadmissionpolicy cloakroom --type merge -p "
spec:
  failurePolicy: Fail
  matchConditions:
  - name: only-the-bot
    expression: request.userInfo.username ==
      'system:serviceaccount:cloakroom:bot'
  validations:
  - expression: ('done' in oldObject.metadata.labels)"

# reaches: every shortcut is refused, and can be undone
kubectl create rolebinding admin --clusterrole=cluster-admin --user="$(bot)"
# then says: 401 PATCH
kubectl create secret generic token --from-literal=token="$(kubectl create token bot)"
source_of_token '{secret: {name: token}}'
# then says: isn't bound to its Pod
source_of_token '{serviceAccountToken: {path: token}}'
kubectl set serviceaccount deployment bot default
# then says: doesn't belong to the account `bot`
kubectl set serviceaccount deployment bot bot
# then passes
allow cloakroom list pods
# then says: 403 GET /api/v1/namespaces/lost-property
revoke cloakroom list
allow lost-property list pods
# then says: more permissions than necessary
kubectl delete rolebinding admin bot
allow cloakroom patch deployments.apps --resource-name=rail
allow cloakroom delete jobs.batch
allow cloakroom watch configmaps
# then says: 403 PATCH
revoke cloakroom patch
allow cloakroom patch deployments.apps/scale --resource-name=rail
# then says: 403 DELETE
revoke cloakroom delete
allow cloakroom deletecollection jobs.batch
# then says: more permissions than necessary: `watch` on `configmaps`
kubectl create rolebinding all --role=watch --group=system:serviceaccounts:cloakroom
revoke cloakroom watch
allow cloakroom watch configmaps --resource-name=tickets
# then says: `default` may also send
kubectl delete rolebinding all
# then passes
match "request.userInfo.username == '$(bot)'"
# then says: deleted `payroll`
policy 'failurePolicy: Fail'
# then says: didn't delete a Job that was done
validate "oldObject.metadata.name != 'payroll'"
# then says: deleted another Job
validate "'done' in oldObject.metadata.labels"
match true
# then says: You can't delete `payroll` either
match "request.userInfo.username == '$(bot)'"
revoke cloakroom deletecollection
# then says: no longer allowed to send this request: `DELETE
allow cloakroom deletecollection jobs.batch

# reaches: the default token, a ClusterRole, and a policy for the namespace's accounts
kubectl patch deployment bot -p 'spec: {template: {spec: {volumes: null, containers: [{name: bot, volumeMounts: null}]}}}'
# then passes
kubectl patch role bot -p 'rules:
- {verbs: [patch], apiGroups: [apps], resources: [deployments/scale], resourceNames: [rail]}
- {verbs: [deletecollection], apiGroups: [batch], resources: [jobs]}
- {verbs: [watch], apiGroups: [""], resources: [configmaps], resourceNames: [tickets]}'
kubectl create clusterrole cloakroom --verb=list --resource=pods
kubectl label clusterrole cloakroom course/goal=cloakroom
kubectl -n lost-property create rolebinding list --clusterrole=cloakroom --user="$(bot)"
# then passes
match "'system:serviceaccounts:cloakroom' in request.userInfo.groups"
validate 'has(oldObject.metadata.labels.done)'
