# Upstream: clientv3/concurrency (mutex.go, stm.go), etcd v3.4.23;
# apiserver pkg/storage/etcd3/store.go (GuaranteedUpdate), Kubernetes v1.32
design:
  question: >-
    You built both a lock and an `update` that retries with compare-and-swap. The apiserver changes
    objects the second way. Why does that suit it better than locking each object first?
  answer: >-
    Two clients rarely write the same object at the same moment, so most updates succeed at once,
    and only the loser of a race does extra work. A lock would add requests to every update, and a
    holder that crashed would block everyone until its lease expired. A holder can also lose its
    lock without noticing, so its write would still need a condition.
  guide:
    full: >-
      They say that conflicts are rare and cheap to retry, and name a cost of locks, such as waiting
      for a crashed holder.
    partial: >-
      They give only one of those two reasons.
    none: >-
      They only say that it's faster, or describe how compare-and-swap works.
  followUp:
    question: >-
      Ten clients read a key at the same `modRevision`, and each sends one compare-and-swap. If
      nobody else is writing, how many succeed?
    answer: >-
      Exactly one. The first write changes the `modRevision`, so the other nine have to recompute
      from the new value and try again.
failure:
  question: >-
    Show me how your `whileHeld` decides that a claim is still valid. Suppose it only checked that
    the claim's key exists. Walk me through how a worker could then write while someone else holds
    the lock.
  answer: >-
    Look for a transaction whose condition compares the key's `createRevision` with the claim's. Say
    Zoe's process freezes, her lease expires, and Anna gets the lock. A replacement process, also
    called Zoe, joins the queue, so the key exists again. The old process wakes up, passes the
    weaker check, and overwrites Anna's work, and neither of them sees an error.
  guide:
    full: >-
      They find the condition, and describe the key being deleted and recreated while the old claim
      is still in use.
    partial: >-
      They find the condition and say that the lock can be lost, but not how the key could exist
      again.
    none: >-
      They can't find it, or say that the worker can rely on the claim's `held` field.
  followUp:
    question: >-
      In your actual code, the old process calls `release` with its old claim after the replacement
      has joined the queue. What happens to the replacement's place?
    answer: >-
      It keeps its place. The key has a different `createRevision` now, so `release` deletes nothing
      and returns false.
change:
  question: >-
    Suppose you need a `transfer` that subtracts an amount from one counter and adds it to another,
    while other clients are updating both. Nobody may ever see the total change. How would you adapt
    your `update`?
  answer: >-
    Read both keys and compute both new values. Send one transaction with a `modRevision` condition
    for each key and both puts, so that the puts share a revision. If it fails, get both keys again,
    recompute and retry. The trap is calling `update` twice, because a reader or a crash between the
    two calls finds the amount missing.
  guide:
    full: >-
      They use one transaction with a condition on each key and both puts, and recompute when it
      fails.
    partial: >-
      They put both writes in one transaction, but guard only one key or retry with the old values.
    none: >-
      They call `update` or `compareAndSwap` once for each key.
  followUp:
    question: >-
      You're moving 10 from `a`, which is 50, to `b`, which is 0, and another client sets `b` to 5
      just after your read. What does each of your attempts write?
    answer: >-
      The first attempt writes nothing, not even to `a`. The second stores 40 and 15.
