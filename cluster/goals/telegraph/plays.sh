allow() { kubectl patch networkpolicy secrecy --type json -p "[{op: add, path: /spec/egress/-, value: $1}]"; }

# reaches: port 53 to everywhere
allow '{ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}]}'

# reaches: only the DNS server, on any port
allow '{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]}'

# misses: the DNS server's label, but in the sender's namespace
# says: gets no response
allow '{to: [{podSelector: {matchLabels: {k8s-app: kube-dns}}}]}'

# misses: the cluster IP of the DNS server's Service
# says: gets no response
address=$(kubectl get service kube-dns -n kube-system -o 'jsonpath={.spec.clusterIP}')
allow "{to: [{ipBlock: {cidr: $address/32}}], ports: [{port: 53, protocol: UDP}, {port: 53}]}"

# misses: no policy at all
# says: can also reach the newspaper
kubectl delete networkpolicy secrecy

# misses: the receiver's address in /etc/hosts
# says: address is hard-coded
aliases="[{ip: $(kubectl get service receiver -o 'jsonpath={.spec.clusterIP}'), hostnames: [receiver]}]"
kubectl patch deployment sender -p "spec: {template: {spec: {hostAliases: $aliases}}}"

# misses: all UDP and port 443 to everywhere
# says: outside the cluster
allow '{ports: [{protocol: UDP}, {port: 443}]}'

# misses: all Pods but the newspaper of today
# says: to a new Pod with `app=newspaper`
kubectl label pods -l app=newspaper press=yes
allow '{ports: [{port: 53, protocol: UDP}]}'
allow '{to: [{podSelector: {matchExpressions: [{key: press, operator: DoesNotExist}]}}]}'
