# Upstream: apiserver pkg/storage/etcd3/store.go (GuaranteedUpdate), Kubernetes v1.32;
# apiserver pkg/storage/etcd3/watcher.go (transform), Kubernetes v1.32
design:
  question: >-
    Your `DELETED` event is an odd mix: it has the object from before the change, but the
    `resourceVersion` of the change itself. What would go wrong for a client if the apiserver sent
    the object's own version instead?
  answer: >-
    A client resumes a broken watch from the version of its last event. The object's own version is
    that of its last write, which may be days old, so the client's position would jump backward. On
    reconnecting, it would get every change since then again, including ones that it has already
    applied. If that version has been compacted, the watch fails and the client has to list
    everything.
  guide:
    full: >-
      They explain that the client would resume from an old version, and get repeated events or have
      to list again.
    partial: >-
      They say that clients resume from that version, but not what would then happen.
    none: >-
      They say that the client would miss events, or that its next update would get a conflict.
  followUp:
    question: >-
      A client watches Pods labeled `app=web`. Someone removes that label from a Pod, changes its
      image, and puts the label back. Which events does your code send?
    answer: >-
      `DELETED`, nothing for the image, and then `ADDED`, which carries the Pod with its new image.
failure:
  question: >-
    Show me what your `#change` does when its write loses a race. Suppose it resent the object that
    it had already computed, with the new revision. If a status update with no `resourceVersion`
    lost to a user's image change, what would the user see?
  answer: >-
    Look for a loop or a recursive call that reads the object again, checks the preconditions and
    calls `next` on every pass. A status update writes the whole object, including the `spec` that
    it read. Resending that with the new revision passes the compare-and-swap and restores the old
    image. Both requests report success, but the user's change is silently undone.
  guide:
    full: >-
      They show that each pass rereads and calls `next` again, and explain that the stale `spec`
      would restore the old image.
    partial: >-
      They find the retry and say that an update is lost, but not how a status update could change
      the image.
    none: >-
      They can't find the retry, or say that etcd would reject the second write.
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
