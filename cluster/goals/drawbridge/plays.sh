grant() { lease=$(etcdctl lease grant "$1" | cut -d ' ' -f 2); put="put bridge me --lease=$lease"; }
txn() { printf '%s\n\n' "$@" | etcdctl txn; }
# The columns differ between versions of etcdctl, but only the leader's line contains `true`.
member() { etcdctl endpoint status | grep "$@" true | head -n 1 | cut -d , -f 2 | tr -d ' '; }
stop_leader() { course cluster stop etcd "$(member)"; }
stop_follower() { follower=$(member -v); course cluster stop etcd "$follower"; }
says() { course cluster goal drawbridge --check 2>&1 | tr -s ' \n' ' ' | grep "$1"; }
free='create("bridge") = "0"'

# reaches: keep a short lease alive through the election
grant 15
etcdctl lease keep-alive "$lease" > /dev/null 2>&1 &
trap "kill $!" EXIT
txn "$free" "$put" 'get bridge'
stop_leader
sleep 20

# reaches: take it in the else branch, after a first attempt with a put
etcdctl put bridge me
etcdctl del bridge
grant 40
txn 'mod("bridge") > "0"' 'get bridge' "$put"
stop_leader

# reaches: stop a follower at every step, and start it again
stop_follower
says "Nobody holds the lock.* Member $follower is stopped"
grant 20
etcdctl lease keep-alive "$lease" > /dev/null 2>&1 &
trap "kill $!" EXIT
txn "$free" "$put" 'get bridge'
says "Stopping a follower doesn't count.* start etcd $follower"
stop_leader
says 'lost its quorum'
course cluster start etcd "$follower"
says 'has survived'

# misses: etcdctl lock, which uses another key
# says: `etcdctl lock` holds a different lock
mkfifo held
etcdctl lock bridge > held &
read -r < held
# Unlike other signals, this one leaves the lock in place until its lease expires.
kill -KILL $!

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

# misses: stop a follower, and then lose the lock
# says: is stopped, so stopping the leader now would cost etcd its quorum
grant 60
txn "$free" "$put" 'get bridge'
stop_follower
says 'the leader is still running'
etcdctl del bridge
says 'The lock was gone'

# misses: revoke the lease
# says: You released the lock
grant 60
txn "$free" "$put" 'get bridge'
stop_leader
says 'has survived'
etcdctl lease revoke "$lease"

# misses: delete the key
# says: You released the lock
grant 60
txn "$free" "$put" 'get bridge'
stop_leader
says 'has survived'
etcdctl del bridge
