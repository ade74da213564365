# Upstream: lease/lessor.go (Renew, Promote), mvcc/kvstore.go (restore), etcd v3.4.23
design:
  question: >-
    An expired lease and its keys still exist until `revoke`, yet your `keepAlive` already rejects
    it. Why doesn't etcd let a late keep-alive rescue the lease?
  answer: >-
    As soon as the leader sees that a lease has expired, it sends a revoke through the replicated
    log, and every member will apply it. A keep-alive only changes the leader's memory, so it can't
    call that revoke back. If it succeeded, the client would be promised a full TTL, and then lose
    its keys a moment later while it believed that they were safe.
  guide:
    full: >-
      They say that a revoke may already be on its way, so the client would be told yes and still
      lose its keys.
    partial: >-
      They mention a race with the revoke, but not what the client would wrongly believe.
    none: >-
      They say that expired means expired, or that clients could otherwise keep a lease forever.
  followUp:
    question: >-
      A 10-second lease expires, but the leader crashes before it sends the revoke. What does your
      `keepAlive` do when the client reaches the new leader, just after the election?
    answer: >-
      It succeeds, with a TTL of 10. The lease still exists, and `promote` has reset it to its full
      TTL.
failure:
  question: >-
    Show me where your code takes a key off its previous lease when it's put with a new one. Suppose
    the key stayed on both. A worker restarts and registers its key again with a fresh lease. What
    would other clients see?
  answer: >-
    Look for the put calling `attach`, which overwrites the key's one entry in `#leaseOf`, or
    removes the key from the old lease's own list. Without that, everything looks fine until the old
    lease, which nobody renews, expires. Revoking it deletes the key, so other clients see a healthy
    worker disappear. The worker gets no warning, because its keep-alives for the new lease still
    succeed.
  guide:
    full: >-
      They find the place, and explain that the old lease's expiry deletes a live worker's key.
    partial: >-
      They find the place and say that the key would have two leases, but not what happens when the
      old one expires.
    none: >-
      They can't find it, or say that the key would live as long as either lease.
  followUp:
    question: >-
      In your actual code, the restarted worker puts its key with `ignoreLease` instead, before the
      old lease expires, and renews only its new lease. What happens to the key?
    answer: >-
      It stays on the old lease, so it's deleted when that lease expires.
change:
  question: >-
    Suppose a server restarts. It still has its store, and each lease's id and TTL, but the lessor's
    maps are empty. How would you rebuild them?
  answer: >-
    Recreate each lease with its full TTL, for example with `grant`. Then read all current keys from
    the store, and `attach` each one whose `lease` field isn't 0. The leases must come first,
    because `attach` rejects an unknown one. The trap is putting the keys again, which would create
    revisions that the other members don't have.
  guide:
    full: >-
      They recreate the leases, then attach the keys using the `lease` stored with each key, without
      writing to the store.
    partial: >-
      They recreate the leases, but can't say where to find each key's lease, or would put the keys
      again.
    none: >-
      They wait for clients to register again, or treat the old leases as expired.
  followUp:
    question: >-
      One member of three restores its leases but skips attaching the keys. What does each member
      hold after the leader revokes one of those leases?
    answer: >-
      The other two delete the lease's keys, but this member finds none to delete and keeps them.
      The members now return different data.
