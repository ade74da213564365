for file in crt key; do
  kubectl get configmap delivery -o jsonpath="{.data.tls\.$file}" > tls.$file
done
kubectl create secret tls jeweller-tls --cert=tls.crt --key=tls.key
kubectl delete configmap delivery

# reaches: an Ingress with the Secret
kubectl create ingress jeweller --rule='jeweller.localhost/*=showcase:80,tls=jeweller-tls'

# misses: the default certificate, which curl -k accepts
# says: doesn't present the jeweler's certificate
kubectl create ingress jeweller --rule='jeweller.localhost/*=showcase:80,tls'

# misses: only the first page
# says: /rings/7
kubectl create ingress jeweller --rule='jeweller.localhost/=showcase:80,tls=jeweller-tls'

# misses: a backup of the Secret holds the key in base64
# says: `backup` holds a private key
kubectl create ingress jeweller --rule='jeweller.localhost/*=showcase:80,tls=jeweller-tls'
kubectl get secret jeweller-tls -o yaml > secret.yaml
kubectl create configmap backup --from-file=secret.yaml
