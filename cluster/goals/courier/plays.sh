# reaches: an ExternalName
kubectl create service externalname parcels --external-name parcels.courier-office.svc.cluster.local

# reaches: a headless Service in the office
kubectl -n courier-office expose deployment parcels --name desk --cluster-ip None
kubectl set env deployment/courier PARCELS_URL=http://desk.courier-office:8080

# misses: a second office next to the courier
# says: gets no response from the office
kubectl create deployment parcels --image=web:1 --port=8080
kubectl expose deployment parcels --port=8080
kubectl rollout status deployment parcels
