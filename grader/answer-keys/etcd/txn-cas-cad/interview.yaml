# Upstream: clientv3/concurrency/mutex.go (Lock, IsOwner), etcd v3.4.23;
# apiserver pkg/storage/etcd3/store.go (GuaranteedUpdate), Kubernetes v1.32
design:
  question: >-
    A client that's waiting for a lock watches the key that your `waitFor` names. When that key is
    deleted, why does etcd's lock look at the queue again, instead of going ahead?
  answer: >-
    The key just ahead may belong to another waiter rather than the holder. That client can give up,
    or crash and lose its lease, while the holder is still working, so going ahead would put two
    clients inside the lock. The deletion only means that the queue has changed. Calling `acquire`
    again keeps the client's place, and either grants the lock or names the next key to watch.
  guide:
    full: >-
      They explain that a waiter in the middle can leave while an earlier client still holds the
      lock.
    partial: >-
      They say that someone else might hold the lock, but not how that client can be ahead.
    none: >-
      They say that a newcomer might grab the lock first, or that the watch could be wrong.
  followUp:
    question: >-
      Anna holds a lock, and Ben and then Carl are waiting. Ben's lease expires, and he calls
      `acquire` again with a new one. Which key does your code tell him to wait for?
    answer: >-
      Carl's. Ben's old key was deleted, so his new one has the highest `createRevision` and is last
      in the queue.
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
      They find the condition, and have the same owner rejoin the queue behind a new holder while
      its old claim is still in use.
    partial: >-
      They find the condition and say that the key could be recreated, but not by whom, or who holds
      the lock then.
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
    Suppose a write in your `update` can time out, so you don't know whether etcd applied it. One
    call must never increase a counter twice. How would you change your code?
  answer: >-
    Resending the same compare-and-swap is safe, because at most one copy can succeed. The trap is
    what happens when it fails: your own first write looks just like another client's, so the loop
    would call `change` again and count twice. Either stop there and report that the outcome is
    unknown, or put a unique marker key in the same transaction and check for it before recomputing.
  guide:
    full: >-
      They explain that their own write can look like a lost race, and either stop or record a
      marker with the write.
    partial: >-
      They suggest a request ID or giving up, but can't say how their loop would count twice.
    none: >-
      They say that compare-and-swap makes any retry safe, or check whether the value is the one
      that they sent.
  followUp:
    question: >-
      The counter is 7, and your write is applied but times out. Another client then adds one. Where
      does the counter end up if you just resend and let today's loop carry on?
    answer: >-
      At 10 instead of 9. The resent write fails and returns 9, and the loop adds one again.
