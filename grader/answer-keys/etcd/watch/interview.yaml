# Upstream: mvcc/watchable_store.go (syncWatchers), mvcc/watcher_group.go, etcd v3.4.23
design:
  question: >-
    When a watcher falls behind, etcd remembers which revision it needs next, instead of queuing up
    every event that it misses. Why is that a good design?
  answer: >-
    The events are already in the store's history, so a queue would only duplicate them, and it
    would grow without limit for a client that's stuck. A position costs the same however far behind
    the client is, and writers never have to wait for it. The price is that a compaction can discard
    what the watcher needs, and then its client has to list everything again.
  guide:
    full: >-
      They say that the history already holds the events, and that queues for slow clients would
      grow or hold up writers.
    partial: >-
      They say that it saves memory, but not where the missed events come from.
    none: >-
      They only say that a watcher is a position, or that it's simpler.
  followUp:
    question: >-
      A client whose last event was at revision 40 reconnects to a different etcd member, which has
      never heard of its watch. If nothing has been compacted, can it continue without a gap?
    answer: >-
      Yes, by starting a new watch at revision 41. Every member has the same history, so that number
      is all it needs.
failure:
  question: >-
    Show me where your `drain` moves a watcher forward. Suppose it only moved past events that it
    actually delivered. In a busy cluster, what would happen to a client that watches a key that
    never changes?
  answer: >-
    Look for the position being set just past the store's current revision, even when the drain
    returns nothing. Without that, the position stays put while other keys change, until a
    compaction passes it. The watch is then canceled, although it missed nothing, and the client has
    to relist. That keeps happening to every quiet watch, so the cluster gets regular bursts of
    needless lists.
  guide:
    full: >-
      They find the line, and explain that a compaction overtakes the watcher and forces a needless
      relist.
    partial: >-
      They find the line, but only say that later drains would scan more history.
    none: >-
      They can't find it, or say that the client would get duplicate events.
  followUp:
    question: >-
      In your actual code, that watcher last drained at revision 50, and the store is then compacted
      at 80. If its key still hasn't changed, what does its next drain return?
    answer: >-
      A cancellation, so its client has to relist. The hub can no longer tell whether revisions 51
      to 80 had anything for it.
change:
  question: >-
    A watcher that's far behind gets one huge response. Suppose each drain should return only about
    100 events and leave the rest for later drains. How would you change your code?
  answer: >-
    In `drain`, cut the list of matching events, and move the watcher just past the last revision
    that was delivered, rather than to the store's current revision. The trap is that several events
    can share a revision, so the cut has to fall between two revisions. Otherwise, the rest of that
    revision is lost or repeated, or the client sees half of a transaction.
  guide:
    full: >-
      They advance only past what was delivered, and never split a revision.
    partial: >-
      They advance only past what was delivered, but would cut in the middle of a revision.
    none: >-
      They cut the list and leave the way the position moves unchanged.
  followUp:
    question: >-
      A watcher has two revisions pending: one that deleted 250 of its keys, and then one put. What
      do its next two drains return?
    answer: >-
      The first returns all 250 deletions, even though that's over the limit. The second returns the
      put.
