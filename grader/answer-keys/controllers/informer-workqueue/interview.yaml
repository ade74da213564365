# Upstream: client-go v0.32, tools/cache/delta_fifo.go (Replace) and util/workqueue/queue.go
design:
  question: >-
    A watch event already contains the whole object. Why shouldn't the handler put that object in
    the queue, so that the worker can act on it without reading the cache?
  answer: >-
    A queued object is a snapshot, and it can be out of date by the time a worker gets to it,
    especially after a retry with back-off. The worker might then act on a spec that the user has
    since changed. With a key, every sync reads the newest cached state, so any number of changes
    can share one queue entry.
  guide:
    full: >-
      Explains that a queued object goes stale while it waits, and that a key leads to the current
      state.
    partial: >-
      Says that keys are smaller or can be deduplicated, but not that the object goes stale.
    none: >-
      Says that the queue only accepts strings, or that handlers have to be fast.
  followUp:
    question: >-
      A controller is meant to count outages. A Pod becomes unready and then ready again while its
      key is waiting in the queue, so what does `sync` see?
    answer: >-
      It runs once and sees only a ready Pod, so it misses the outage.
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
      Points to both `add` and `done`, and traces a change during a sync to a Pod that isn't
      replaced.
    partial: >-
      Finds the code, but only says that an event is lost.
    none: >-
      Can't find the code, or says that two workers would get the same key.
  followUp:
    question: >-
      In your code as it is, a worker holds `a` while someone adds `a`, `b`, `a` and `c` to the
      empty queue. After the worker calls `done`, what do the next calls to `get` return?
    answer: >-
      They return `b`, `c` and then `a`, once, because `a` only joins the queue at `done`.
change:
  question: >-
    A controller needs all the Pods on one node, and scanning the cache is too slow. How would you
    change your informer so that it keeps an index of Pods by node name?
  answer: >-
    Add a map from node name to a set of keys, and update it wherever the cache is written: the
    first list, watch events and relists. An event handler that runs before the others can do that
    too. The trap is leaving old entries behind. An update or deletion must remove the key under the
    node of the previously cached Pod, even when only a relist reveals the deletion.
  guide:
    full: >-
      Updates the index on every change to the cache, and uses the old object to remove the old
      entry.
    partial: >-
      Adds to the index in the right places, but misses old entries or relists.
    none: >-
      Filters `list()` on every call, or fills the index only once.
  followUp:
    question: >-
      During a long outage, `db-0` on node `n1` is deleted and recreated on `n2`. Which handler
      method does your relist call, and what must happen to the index?
    answer: >-
      It calls `onUpdate`, because the key is still cached. The key has to move from `n1` to `n2`,
      even though no deletion was reported.
