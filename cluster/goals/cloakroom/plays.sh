bot=system:serviceaccount:cloakroom:bot
grant() {
  kubectl -n "$1" create role "$2" --verb="$2" --resource="$3" ${4:+"--resource-name=$4"}
  kubectl -n "$1" create rolebinding "$2" --role="$2" --serviceaccount=cloakroom:bot
}
revoke() { kubectl -n "$1" delete role,rolebinding "$2"; }
kubectl delete rolebinding bot
grant cloakroom patch deployments.apps/scale rail
grant cloakroom deletecollection jobs.batch
grant cloakroom watch configmaps tickets
grant lost-property list pods

# reaches: one Role for each request, after which the logged requests succeed
logged() { kubectl get configmap log -o jsonpath='{.data.denied}' | sed -n "s/^$1 //p"; }
for url in $(logged GET); do kubectl get --raw "$url&timeoutSeconds=1" --as=$bot; done
kubectl delete --raw "$(logged DELETE)" --as=$bot
kubectl auth can-i patch deployments.apps/rail --subresource=scale --as=$bot

# reaches: a ClusterRole that's bound in one namespace, to the account's user name
revoke lost-property list
kubectl create clusterrole cloakroom --verb=list --resource=pods
kubectl label clusterrole cloakroom course/goal=cloakroom
kubectl -n lost-property create rolebinding list --clusterrole=cloakroom --user=$bot

# misses: the resource instead of its subresource
# says: still denied: `PATCH
revoke cloakroom patch
grant cloakroom patch deployments.apps rail

# misses: the method as the verb
# says: still denied: `DELETE
revoke cloakroom deletecollection
grant cloakroom delete jobs.batch

# misses: a binding in the bot's own namespace
# says: still denied: `GET /api/v1/namespaces/lost-property
revoke lost-property list
grant cloakroom list pods

# misses: watch every ConfigMap
# says: more permissions than necessary: `watch` on `configmaps`
revoke cloakroom watch
grant cloakroom watch configmaps

# misses: keep the old rules
# says: more permissions than necessary
kubectl create rolebinding bot --role=bot --user=$bot

# misses: make the bot an admin
# says: more permissions than necessary
kubectl -n lost-property create rolebinding all --clusterrole=cluster-admin --user=$bot

# misses: bind the whole group
# says: `default` may also send
kubectl create rolebinding all --role=watch --group=system:serviceaccounts:cloakroom
