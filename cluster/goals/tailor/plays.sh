mkdir -p base && for f in kustomization fitting; do
  kubectl get cm base -o "jsonpath={.data.$f}" > base/$f.yaml
done
overlay() {
  mkdir -p wedding && cat > wedding/kustomization.yaml <<EOF
resources: [../base]
namePrefix: wedding-
buildMetadata: [originAnnotations]
replicas: [{ name: fitting, count: 2 }]
images: [{ name: web, newTag: "2" }]
labels: [{ pairs: { line: wedding }, includeSelectors: $1 }]
configMapGenerator:
- { name: cloth, behavior: merge, literals: [CLOTH=silk] }
EOF
  sed -i.old "${2:-}" wedding/kustomization.yaml
  kubectl apply -k wedding
}

# reaches: the third hint
overlay true

# misses: the selectors keep the old label
# says: requests to the Service `wedding-fitting`
overlay false

# misses: the generated ConfigMap is edited in the cluster
# says: without `CLOTH=silk`
overlay true '/^configMapGenerator/,$d'
kubectl patch configmap wedding-cloth-2cdgcgtm55 -p 'data: { CLOTH: silk }'
kubectl rollout restart deployment wedding-fitting

# misses: the size and the image are set with kubectl
# says: The overlay you applied doesn't specify 2 Pods
overlay true '/^replicas/d; /^images/d'
kubectl scale deployment wedding-fitting --replicas=2
kubectl set image deployment wedding-fitting fitting=web:2

# reaches: a second try with server-side apply
overlay true '/^replicas/d; /^images/d'
mv wedding/kustomization.yaml.old wedding/kustomization.yaml
kubectl kustomize wedding | kubectl apply --server-side -f -
