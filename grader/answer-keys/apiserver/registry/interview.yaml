# Upstream: apiserver pkg/storage/etcd3/store.go (GuaranteedUpdate), Kubernetes v1.32;
# apiserver pkg/storage/etcd3/watcher.go (transform), Kubernetes v1.32
design:
  question: >-
    A client watches Pods labeled `app=web`, and someone removes that label from a running Pod. The
    client gets `DELETED`, although the Pod still exists. Why is that the right event to send?
  answer: >-
    The client uses the events to keep a copy of the Pods that match its selector, and that copy
    should equal what a fresh list would return. With `MODIFIED`, it would store a Pod that doesn't
    match, and with no event, it would keep the old one. Either way, it wouldn't hear when that Pod
    is really deleted, and would keep counting it.
  guide:
    full: >-
      They explain that the client caches the matching set, and that otherwise the Pod would stay in
      that cache for good.
    partial: >-
      They say that the Pod no longer matches, but not what would happen to the client otherwise.
    none: >-
      They recite the table of events, or say that removing the label deletes the Pod.
  followUp:
    question: >-
      While the label is off, someone changes the Pod's image, and then puts the label back. Which
      events does the client get for those two changes?
    answer: >-
      Nothing for the image, and then one `ADDED`, which carries the Pod with its new image.
failure:
  question: >-
    Show me what your `#change` does when its write loses a race. Suppose it retried with the new
    revision, but resent the object it had already computed. A status update with no
    `resourceVersion` loses to a user's image change. What would the user see?
  answer: >-
    Look for a loop that reads the object again, checks the preconditions and calls `next` on every
    pass. A status update writes the whole object, including the `spec` that it read. Resending that
    with the new revision passes the compare-and-swap and restores the old image. Both requests
    report success, but the user's change is silently undone.
  guide:
    full: >-
      They show that each pass rereads and calls `next` again, and explain that the stale `spec`
      would restore the old image.
    partial: >-
      They find the loop and say that an update is lost, but not how a status update could change
      the image.
    none: >-
      They can't find the loop, or say that etcd would reject the second write.
  followUp:
    question: >-
      In your actual code, the same race happens, but the status update specifies the
      `resourceVersion` that was current when it arrived. How many writes does `#change` attempt,
      and what does the client get?
    answer: >-
      One write, which fails. The second pass finds that the version is stale and throws 409
      Conflict before it calls `next`.
change:
  question: >-
    Suppose you add a dry run for `create` and `update`: the client gets the same object or error as
    usual, but nothing is stored and no watcher hears of it. Where would your code change?
  answer: >-
    Pass a flag down to `#write`, and let everything before it run as usual, including preconditions
    and validation. There, send the transaction with its comparison but no operation, or read the
    key and compare. The trap is returning success without asking etcd. `create` only learns that a
    name is taken when that comparison fails, so the dry run would miss `AlreadyExists`.
  guide:
    full: >-
      They skip only the write itself, and still detect a name that's taken.
    partial: >-
      They skip the write in the right place, but miss that `create` relies on its comparison.
    none: >-
      They return before the checks run, or write the object and then undo it.
  followUp:
    question: >-
      `web` is at version 7, and etcd is at revision 20. Which `resourceVersion` should a dry-run
      update return, so that the client can send the result back as a real update?
    answer: >-
      Version 7, because the stored object hasn't changed. `#write` can't use the transaction's
      revision here, or the real update would get a 409.
