install() { course cluster install shop --name plant-shop -n greenhouse "$@"; }
cat > plants.yaml <<EOF
replicas: 2
settings: { COLOR: green }
cache: { enabled: false }
EOF
install --values "$PWD/plants.yaml" --set image.tag=1

# reaches: the third hint
install --values "$PWD/plants.yaml" --set image.tag=2

# reaches: the real Helm, which reuses the values
helm uninstall plant-shop
helm install plant-shop "$COURSE/cluster/charts/shop" --values plants.yaml --set image.tag=1
helm upgrade plant-shop "$COURSE/cluster/charts/shop" --reuse-values --set-string image.tag=2

# misses: the upgrade forgets the values
# says: Revision 2 isn't set to 2 replicas
install --set image.tag=2

# misses: kubectl changes the image
# says: wasn't upgraded
kubectl set image deployment/plant-shop shop=web:2
