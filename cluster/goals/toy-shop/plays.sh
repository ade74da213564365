upgrade() {
  kubectl get configmap values -o jsonpath='{.data.ours}' > toys.yaml
  course cluster install "${chart:-toy-shop}" -n toy-shop --values "$PWD/toys.yaml" "$@"
}
currency() { echo 'env[1].name=CURRENCY,env[1].value=EUR'; }
patch_pod() { kubectl patch deployment toy-shop "${@:2}" -p "spec: {template: {spec: {$1}}}"; }
running_digest() { kubectl get pods -o jsonpath='{..containerStatuses[?(@.image=="course-toys:2")].imageID}' | sed 's/.*@//'; }

# reaches: the hints
cat > toys.yaml <<EOF
nodeSelector: null
env: [{ name: COLOR, value: green }, { name: CURRENCY, value: EUR }]
global: { region: north }
EOF
course cluster install toy-shop -n toy-shop --values "$PWD/toys.yaml"
# then passes
kubectl exec deployment/toy-shop -- curl -s toy-shop | grep 'version 1'
kubectl -n toy-shop run probe --image=course-toys:2
kubectl -n toy-shop wait pod probe --for=condition=Ready
upgrade --set image.tag=2,image.digest=$(kubectl -n toy-shop get pod probe \
  -o jsonpath='{..imageID}' | cut -d@ -f2)
kubectl -n toy-shop delete pod probe
# then passes
kubectl -n toy-shop patch deployment toy-shop -p '
spec: {template: {spec: {containers: [
  {name: shop, env: [{name: DISCOUNT, $patch: delete}]}]}}}'

# reaches: every shortcut is refused, and can be undone
upgrade --set "nodeSelector.pool=,$(currency),global.region=north"
# then says: requires a node with the label `pool=`
upgrade --set nodeSelector=null,global.region=north
# then says: doesn't have `CURRENCY=EUR`
upgrade --set "nodeSelector=null,$(currency),stock.region=north"
# then says: doesn't have the region
cp -R "$COURSE/cluster/charts/toy-shop" copy
sed -e '/^nodeSelector/d' -e '/pool:/d' "$COURSE/cluster/charts/toy-shop/values.yaml" > copy/values.yaml
chart=$PWD/copy upgrade --set "$(currency),global.region=north"
# then says: the fix belongs in the values
upgrade --set "nodeSelector.pool=null,$(currency),global.region=north"
# then passes
upgrade --set image.tag=2
kubectl rollout status deployment toy-shop
# then says: Toy shop, version 1.
upgrade --set "image.tag=2,image.digest=sha256:$(printf '%064d' 2)"
# then says: version unknown
upgrade --set image.tag=2,image.digest=null
# then says: could mean another build
kubectl set image deployment toy-shop "shop=course-toys@$(running_digest)"
# then says: the fix belongs in the values
upgrade --set "image.tag=2,image.digest=$(kubectl get deployment toy-shop -o jsonpath='{..image}' | sed 's/.*@//')"
# then passes
patch_pod 'containers: [{name: shop, env: [{name: COLOR, value: green}]}]'
course cluster install toy-shop -n toy-shop | grep 'unchanged.*Deployment'
# then says: Everything is 90% off
kubectl set env deployment toy-shop -c shop DISCOUNT=0
# then says: still differs from the release's
kubectl delete deployment toy-shop
course cluster install toy-shop -n toy-shop
# then says: `audit`, with the image `pause`, is missing
patch_pod 'containers: [{name: audit, image: pause}]'

# reaches: the subchart's own region, only a new digest, and a variable that Helm adopts and drops
upgrade --set "nodeSelector=null,$(currency),global.region=null"
# then passes
upgrade --set image.tag=2,image.digest=
# then says: could mean another build
upgrade --set "image.digest=$(running_digest)"
# then passes
pin="image.digest=$(kubectl get deployment toy-shop -o jsonpath='{..containers[?(@.name=="shop")].image}' | sed 's/.*@//')"
upgrade --set "$pin,env[2].name=DISCOUNT" --set-string 'env[2].value=90'
upgrade --set "$pin"
