grant() { lease=$(etcdctl lease grant "$1" | cut -d ' ' -f 2); put="put bridge me --lease=$lease"; }
txn() { printf '%s\n\n' "$@" | etcdctl txn; }
# Stops the leader with `true`, or a follower with `false`.
stop() { course cluster stop etcd "$(etcdctl endpoint status | awk -F ', ' -v is="$1" '$5 == is { print $2; exit }')"; }
confirm() { course cluster goal drawbridge --check 2>&1 | grep 'has survived'; }
free='create("bridge") = "0"'

# reaches: keep a short lease alive through the election
grant 15
etcdctl lease keep-alive "$lease" > /dev/null 2>&1 &
trap "kill $!" EXIT
txn "$free" "$put" 'get bridge'
stop true
sleep 20

# reaches: take it in the else branch, after a first attempt with a put
etcdctl put bridge me
etcdctl del bridge
grant 40
txn 'mod("bridge") > "0"' 'get bridge' "$put"
stop true

# misses: look first, then put
# says: saw no condition
grant 60
[ -z "$(etcdctl get bridge)" ] && etcdctl $put

# misses: a condition that also holds for someone else's lock
# says: from someone who held it
grant 60
txn 'version("bridge") < "2"' "$put" 'get bridge'

# misses: attach the lease in a second request
# says: more than 60 seconds
grant 60
txn "$free" 'put bridge me' 'get bridge'
etcdctl $put

# misses: a lease that needs no keep-alives
# says: more than 60 seconds
grant 600
txn "$free" "$put" 'get bridge'

# misses: stop a follower
# says: the leader is still running
grant 60
txn "$free" "$put" 'get bridge'
stop false

# misses: revoke the lease
# says: You released the lock
grant 60
txn "$free" "$put" 'get bridge'
stop true
confirm
etcdctl lease revoke "$lease"

# misses: delete the key
# says: You released the lock
grant 60
txn "$free" "$put" 'get bridge'
stop true
confirm
etcdctl del bridge
