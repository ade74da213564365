route() {
  local rules=("${@:2}")
  rules=("${rules[@]/#/--rule=}")
  kubectl create ingress "$1" "${rules[@]/%/:8080}"
}
alias_stock() {
  kubectl delete service stock
  kubectl create service externalname stock --external-name="$1"
}
peer() {
  echo "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: $1}}, podSelector: {matchLabels: {$2}}}"
}
egress() { kubectl patch networkpolicy checkout --type merge -p "spec: {egress: [$1]}"; }
ingress() { kubectl -n mall-depot patch networkpolicy stock --type merge -p "spec: {ingress: [$1]}"; }
to_dns() { echo "{to: [$(peer kube-system 'k8s-app: kube-dns')], ports: [{port: 53, protocol: UDP}, {port: 53}]}"; }
to_stock() { echo "{to: [$(peer mall-depot 'app: stock')], ports: [{port: 8080}]}"; }
from_checkout() { echo "{from: [$(peer mall 'app: checkout')], ports: [{port: 8080}]}"; }
cluster_ip() { kubectl -n "$1" get service "$2" -o 'jsonpath={.spec.clusterIP}'; }

# reaches: the third hints
curl -sS -H 'Host: toys.mall.example' 127.0.0.1/staff/payslips | grep ^shops-
kubectl delete ingress mall
kubectl create ingress mall --class=course \
  --rule='*.mall.example/*=shops:8080' --rule='*.mall.example/staff*=login:8080' \
  --rule='mall.example/*=shops:8080' --rule='mall.example/staff*=login:8080' \
  --rule='cinema.mall.example/staff*=login:8080'
# then passes
kubectl exec deployment/checkout -- curl -sS http://stock:8080 | grep deckchairs
alias_stock stock.mall-depot.svc.cluster.local
# then passes
egress "$(to_dns), $(to_stock)"
ingress "$(from_checkout)"

# reaches: after wrong turns and shortcuts
route payslips '*.mall.example/staff/payslips*=login'
# then says: /payslips` isn't served by `login`
route staff '*.mall.example/staff*=login'
# then says: `mall.example/` isn't served by `shops`
route everyone '/*=shops' '/staff*=login'
# then says: `cinema.mall.example/staff` isn't served by `login`
kubectl delete ingress cinema
# then says: `cinema.mall.example/` isn't served by `cinema`
route cinema 'cinema.mall.example/*=cinema' 'cinema.mall.example/staff*=login'
# then says: `other.example/` doesn't get the router's 404
kubectl delete ingress everyone
route home 'mall.example/*=shops' 'mall.example/staff*=login'
# then passes
aliases="[{ip: $(cluster_ip mall-depot stock), hostnames: [stock]}]"
kubectl patch deployment checkout -p "spec: {template: {spec: {hostAliases: $aliases}}}"
# then says: hard-coded address
kubectl rollout undo deployment checkout
alias_stock stock.mall-depot
# then says: don't all reach today's stock server
address=$(kubectl -n mall-depot get pods -o 'jsonpath={.items[0].status.podIP}')
alias_stock "${address//./-}.mall-depot.pod.cluster.local"
# then says: relies on the IP address of the Pod
alias_stock stock.mall-depot.svc.cluster.local
# then passes
egress "{to: [{ipBlock: {cidr: $(cluster_ip kube-system kube-dns)/32}}]}, $(to_stock)"
# then says: can't resolve the host
egress "$(to_dns), {to: [{podSelector: {matchLabels: {app: stock}}}]}"
# then says: gets no response from today's stock
egress "$(to_dns), $(to_stock)"
# then says: the Pod `cinema-
ingress '{from: [{namespaceSelector: {}, podSelector: {matchLabels: {app: checkout}}}]}'
# then says: a new Pod with `app=checkout` in the namespace `elsewhere` can reach the stock
egress "{ports: [{port: 53, protocol: UDP}]}, $(to_stock)"
ingress "$(from_checkout)"
# then says: on UDP port 53
kubectl create -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: deny }
spec: { podSelector: {} }
EOF
egress "$(to_dns), $(to_stock)"
# then says: Visitors must still get through
kubectl delete networkpolicy deny

# reaches: one Ingress per host, a search domain, and broader rules for DNS
route staff '*.mall.example/staff/*=login'
route home 'mall.example/*=shops' 'mall.example/staff*=login'
route cinema-staff 'cinema.mall.example/staff=login' 'cinema.mall.example/staff/*=login'
# then passes
kubectl delete deployment,service stock
kubectl patch deployment checkout \
  -p 'spec: {template: {spec: {dnsConfig: {searches: [mall-depot.svc.cluster.local]}}}}'
# then passes
system='{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}'
useless="{to: [{ipBlock: {cidr: $(cluster_ip mall-depot stock)/32}}]}"
egress "{to: [$system], ports: [{port: 53, protocol: UDP}]}, $useless, {to: [$(peer mall-depot 'app: stock')]}"
ingress "{from: [$(peer mall 'app: checkout')]}"
