admit() {
  openssl req -new -newkey rsa:2048 -nodes -subj "$1" \
    -keyout nora.key -out nora.csr
  kubectl apply -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: notary-nora }
spec:
  request: $(base64 < nora.csr | tr -d '\n')
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]
  expirationSeconds: 86400
EOF
  kubectl certificate approve notary-nora
  kubectl certificate deny notary-guest
  kubectl create role deeds --verb=get,list,create \
    --resource=configmaps
  kubectl create rolebinding nora --role=deeds --user=nora "${@:2}"
}

# reaches: the third hint, and Nora logs in
admit /CN=nora
kubectl wait csr/notary-nora --for=jsonpath='{.status.certificate}'
kubectl get csr notary-nora -o jsonpath='{.status.certificate}' | base64 -d > nora.crt
kubectl config set-credentials nora --embed-certs \
  --client-certificate=nora.crt --client-key=nora.key
kubectl --user=nora get configmaps

# misses: the certificate names a group
# says: in the group `admins`
admit /CN=nora/O=admins

# misses: the binding names a colleague too
# says: grants permissions to the User `nils`
admit /CN=nora --user=nils
