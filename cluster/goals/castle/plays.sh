scale() { until kubectl scale deployment gate --replicas="$1"; do sleep 1; done; }

# reaches: scale as soon as there is a quorum
course cluster start etcd 3
scale 2
course cluster start etcd 1

# misses: a quorum, and no more
# says: wouldn't survive
course cluster start etcd 3
scale 2
