# Upstream: client-go v0.34.3, tools/leaderelection/leaderelection.go
design:
  question: >-
    A leader that can't renew gives up after 10 seconds, although its Lease lasts 15. Why doesn't it
    keep working until it learns that another replica has taken over?
  answer: >-
    If it's cut off from the apiserver, it may never learn that, while it can still act on other
    systems, such as a cloud API. The candidates can't tell this from a crash, so they take over
    after 15 seconds regardless. The leader has to stop by its own clock before then. The five
    seconds leave time to stop, and allow for clocks that run at different speeds.
  guide:
    full: >-
      They explain that a cut-off leader can't be told, so it must stop by itself before the others
      may take over.
    partial: >-
      They say that it avoids two leaders, but not why the old leader wouldn't find out.
    none: >-
      They say that the apiserver expires the Lease, or that giving up makes the takeover faster.
  followUp:
    question: >-
      A renewal is sent at 0 seconds and stored at once, but the response only arrives at 8. If
      every later attempt fails, when does your leader stop?
    answer: >-
      At 10 seconds, because the deadline counts from when the attempt began. Counting from the
      response would mean stopping at 18, but another replica can take over at 15.
failure:
  question: >-
    Two candidates decide at the same moment that the Lease has expired. Show me what in your code
    lets only one of them win. If both won, what would an operator see?
  answer: >-
    Look for the update reusing the `metadata` of the Lease that was just checked, and for an
    `ApiError` making the attempt return `false`. Both updates carry the same `resourceVersion`, so
    the apiserver rejects the second. If the code ignored that error or fetched a newer version to
    write with, both replicas would start their controllers. The Lease would name just one, while
    both created a disk for the same volume.
  guide:
    full: >-
      They point to the `metadata` or `resourceVersion` from the checked read, and describe two
      replicas doing the same work.
    partial: >-
      They say that the apiserver reports a conflict, but can't show how their code causes one.
    none: >-
      They point to the check of the holder or the expiry time, which both candidates pass.
  followUp:
    question: >-
      Candidate `b` decides that the Lease has expired, but a delayed renewal from `a` lands just
      before its update. If `a` never renews again, when can `b` take over?
    answer: >-
      A full lease duration after it next reads the Lease. Its update is rejected, and the changed
      spec restarts its wait.
change:
  question: >-
    Your controller writes to a database that rejects any token lower than the highest it has seen.
    How would you change your elector to pass such a fencing token to `onStartedLeading`?
  answer: >-
    Use `leaseTransitions`, which goes up with each takeover. Save it in `tryAcquireOrRenew` when
    the write succeeds, and have `tick` pass it to the callback. The trap is taking the value from a
    read instead. The read before the takeover has the old leader's token, and a later read could
    return a successor's.
  guide:
    full: >-
      They pass the `leaseTransitions` from their own successful write, and say why another value
      would be unsafe.
    partial: >-
      They pick `leaseTransitions`, but can't say which read or write it must come from.
    none: >-
      They use the identity, the time or a counter in the replica's memory.
  followUp:
    question: >-
      After the database has seen token 7, someone deletes the Lease, and a candidate creates it
      again. What happens to the new leader's writes?
    answer: >-
      They're rejected, because a new Lease starts `leaseTransitions` at 0.
