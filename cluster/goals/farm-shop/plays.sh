course cluster install shop --name farm-shop -n farm-shop --set image.tag=2,replicas=3,service.port=8080

# reaches: an upgrade with all three values

# misses: the Service has the port, but leads to no Pod
# says: Customers get no response
kubectl set selector service farm-shop app=other
