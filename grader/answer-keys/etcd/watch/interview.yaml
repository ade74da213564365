# Upstream: mvcc/watchable_store.go (syncWatchers), mvcc/watcher_group.go, etcd v3.4.23
design:
  question: >-
    Your `drain` cancels a watcher that has fallen behind a compaction. The store still has every
    key's current value, so why doesn't etcd send those as events and let the watch carry on?
  answer: >-
    Current values say nothing about keys that were deleted in the gap, and the compaction has
    discarded their tombstones. A client that applies events to its own copy would keep those keys
    forever, and believe that it was up to date. A controller would go on counting a Pod that's
    gone. The cancellation tells the client to list again and replace its whole copy.
  guide:
    full: >-
      They explain that the client would never learn of deletions, and would keep keys that no
      longer exist.
    partial: >-
      They say that the client would miss some changes, but only think of values that were
      overwritten.
    none: >-
      They say that it would be too much data, or only that `changes` throws.
  followUp:
    question: >-
      Two watchers last drained at revisions 49 and 50, and the store is then compacted at 50. Which
      of them does your code cancel?
    answer: >-
      Only the first, which still needs revision 50. The second needs 51, which is intact.
failure:
  question: >-
    Show me what keeps an early drain from moving a watcher backward. A client lists at revision
    100, then watches from 101 on a member that's still at 95. Without that part, what would happen
    to the client's copy of the keys?
  answer: >-
    Look for `drain` never lowering the position, for example by taking a maximum or returning
    early. Otherwise, an empty drain at 95 sets the position to 96, and the client gets revisions 96
    to 100, which its list already reflects. Applying them takes its copy back in time for a while:
    old values return, and so can a deleted Pod. A controller may act on that.
  guide:
    full: >-
      They find the guard, and explain that old events would overwrite newer data from the list.
    partial: >-
      They find the guard and expect extra events, but think that those are harmless duplicates.
    none: >-
      They can't find it, or say that the client would miss events.
  followUp:
    question: >-
      With your actual code, that client asked for `prevKv`, and its key is put at revisions 98 and
      102. What does it receive?
    answer: >-
      One event, for revision 102. Its `prevKv` is the value from 98, which comes from the history
      even though that event wasn't delivered.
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
