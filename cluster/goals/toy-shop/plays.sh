kubectl get configmap values -o jsonpath='{.data.ours}' > toys.yaml
upgrade() { course cluster install "${chart:-toy-shop}" -n toy-shop --values "$PWD/toys.yaml" "$@"; }
currency='env[1].name=CURRENCY,env[1].value=EUR'

# reaches: a corrected file
cat > toys.yaml <<EOF
nodeSelector: null
env: [{ name: CURRENCY, value: EUR }, { name: COLOR, value: green }]
global: { region: north }
EOF
upgrade

# reaches: settings on top of the file, which delete only the one label
upgrade --set "nodeSelector.pool=null,$currency,global.region=north"

# misses: an empty string instead of null
# says: requires a node with the label `pool=`
upgrade --set "nodeSelector.pool=,$currency,global.region=north"

# misses: expect the lists to be merged
# says: doesn't have `CURRENCY=EUR`
upgrade --set nodeSelector=null,global.region=north

# misses: set the region under the subchart's name
# says: doesn't have the region
upgrade --set "nodeSelector=null,$currency,stock.region=north"

# misses: patch the Deployment
# says: the fix belongs in the values
upgrade --set "$currency,global.region=north"
kubectl patch deployment toy-shop -p 'spec: {template: {spec: {nodeSelector: null}}}'

# misses: change a copy of the chart
# says: the fix belongs in the values
cp -R "$COURSE/cluster/charts/toy-shop" copy
echo 'global: { region: north }' > copy/values.yaml
chart=$PWD/copy upgrade --set "$currency"
