backup() { kubectl get configmap backup -o jsonpath='{.data.secret}'; }
reference() { kubectl get "$1" -o go-template='{apiVersion: {{.apiVersion}}, kind: {{.kind}}, name: {{.metadata.name}}, uid: "{{.metadata.uid}}"}'; }
restore() { backup | kubectl patch --local -f - --type=merge -p "metadata: {$1}" -o yaml | kubectl apply -f -; }
own() { kubectl patch "$1" --type=merge -p "metadata: {ownerReferences: [$2]}"; }
roses=$(reference stall/roses)
tulips=$(reference stall/tulips)

# reaches: restore it with both owners
restore "ownerReferences: [$roses, $tulips]"

# reaches: restore it without owners, and add them afterward
restore 'ownerReferences: null'
own secret/supplier "$roses, $tulips"

# reaches: an owner that both Stalls own
kubectl create configmap shared
own configmap/shared "$roses, $tulips"
restore "ownerReferences: [$(reference configmap/shared)]"

# misses: restore it unchanged
# says: There is no Secret
backup | kubectl apply -f -

# misses: hold it with a finalizer
# says: is being deleted
restore 'finalizers: [florist.example/keep]'

# misses: remove the owner
# says: isn't set up to go away
restore 'ownerReferences: null'

# misses: owners of a kind that doesn't exist
# says: isn't set up to go away
restore "ownerReferences: [${roses/Stall/Stand}, $tulips]"

# misses: only correct the uid
# says: only the Stall `roses`
restore "ownerReferences: [$roses]"

# misses: a Secret without the password
# says: the backup's password
kubectl create secret generic supplier
own secret/supplier "$roses, $tulips"

# misses: delete the Stalls, which takes the Secret with the last one
# says: One of the Stalls is gone
restore "ownerReferences: [$roses, $tulips]"
kubectl delete stall roses
kubectl wait secret supplier --for=jsonpath='{.metadata.ownerReferences[0].name}'=tulips --timeout=90s
kubectl delete stall tulips
kubectl wait secret supplier --for=delete
