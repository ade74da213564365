# Upstream: lease/lessor.go (Renew, Promote), mvcc/kvstore.go (restore), etcd v3.4.23
design:
  question: >-
    Granting and revoking a lease go through etcd's replicated log, but a keep-alive only changes
    the leader's memory. Why is that a good trade?
  answer: >-
    Every client sends keep-alives all the time, and logging each one would mean a disk write on a
    majority of the members. Losing them is safe, because a new leader resets every lease to its
    full TTL, so no live client loses its keys. The only cost is that a crashed client's keys stay a
    little longer.
  guide:
    full: >-
      They say that logging frequent keep-alives is expensive, and that a new leader makes up for
      them by resetting every lease.
    partial: >-
      They give only the cost of logging, or only the reset.
    none: >-
      They say that keep-alives don't matter, or that followers expire leases by their own clocks.
  followUp:
    question: >-
      A client with a 60-second lease crashes, and an unstable cluster elects a new leader every 40
      seconds. When are the client's keys deleted?
    answer: >-
      Not until one leader lasts about 60 seconds, because by default each new leader starts the TTL
      over.
failure:
  question: >-
    Show me where your code takes a key off its previous lease when it's put with a new one. Suppose
    the key stayed on both. A worker restarts and registers its key again with a fresh lease. What
    would other clients see?
  answer: >-
    Look for the put calling `attach`, which overwrites the key's entry in `#leaseOf`. Without that,
    everything looks fine until the old lease, which nobody renews, expires. Revoking it deletes the
    key, so other clients see a healthy worker disappear and stop sending it work. The worker gets
    no warning, because its keep-alives for the new lease still succeed.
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
