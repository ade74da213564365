# Upstream: client-go v0.32, tools/cache/delta_fifo.go (Replace) and util/workqueue/queue.go
design:
  question: >-
    After a long outage, the informer fetches a new list. It could just swap that in as its cache
    and call the handlers for everything in it. The cache would be correct, so why isn't that
    enough?
  answer: >-
    An object that was deleted during the outage isn't in the new list, so no handler would hear of
    it. A correct cache doesn't help, because a controller only looks when a key is queued. A
    ReplicaSet could stay one Pod short until something else woke it. Comparing the list with the
    old cache is the only way to find those deletions.
  guide:
    full: >-
      They explain that deletions go unreported, and that a controller doesn't look at the cache
      until a key is queued.
    partial: >-
      They say that deletions would be missed, but not why that matters when the cache is correct.
    none: >-
      They say that it would be slow, or that deleted objects would stay in the cache.
  followUp:
    question: >-
      During the outage, Pod `x` is created and deleted again, and Pod `y` doesn't change at all.
      What do your handlers hear about each after the relist?
    answer: >-
      Nothing about `x`, which is in neither the cache nor the list. They get `onUpdate` for `y`,
      even though it hasn't changed.
failure:
  question: >-
    Show me where your code handles a key that's added while a worker holds it. If it just ignored
    that `add`, what could someone who runs a ReplicaSet see in their cluster?
  answer: >-
    Look for `add` marking the held key without queueing it, and `done` queueing it if it's marked.
    Without that, a Pod could be deleted just after the worker has counted the Pods, and the only
    notice of it would be lost. The ReplicaSet would stay one Pod short, with no error, until
    something else queued its key.
  guide:
    full: >-
      They point to both `add` and `done`, and trace a change during a sync to a Pod that isn't
      replaced.
    partial: >-
      They find the code, but only say that an event is lost.
    none: >-
      They can't find the code, or say that two workers would get the same key.
  followUp:
    question: >-
      In your code as it is, a worker holds `a` while someone adds `a`, `b`, `a` and `c` to the
      empty queue. After the worker calls `done`, what do the next calls to `get` return?
    answer: >-
      They return `b`, `c` and then `a`, once, because `a` only joins the queue at `done`.
change:
  question: >-
    After a relist, real changes are stuck behind thousands of keys. Add `addUrgent(key)` to your
    `KeyQueue`, so that such a key is handed out ahead of the ordinary ones. How would you write it?
  answer: >-
    Keep a second list that `get` takes from first, or move the key to the front. The trap is that
    the queue may already know the key. If it's waiting, it has to move, so that it's neither
    ignored nor queued twice. If a worker holds it, it mustn't be handed out yet. Remember that it's
    urgent, and have `done` queue it that way.
  guide:
    full: >-
      They move a key that's already waiting, and make a held key wait for `done` without losing its
      urgency.
    partial: >-
      They handle only one of those two cases, or let a held key come back as an ordinary one.
    none: >-
      They just put the key at the front, so that it can be queued twice or reach two workers.
  followUp:
    question: >-
      With your change, a worker holds `a`, and `b` and `c` are waiting. Someone calls `addUrgent`
      for `a` and then `c`. What do three more calls to `get` return?
    answer: >-
      They return `c`, `b` and then nothing, because `a` has to wait for `done`.
