# Upstream: mvcc/kvstore_txn.go (put, deleteRange), mvcc/key_index.go (compact), etcd v3.4.23
design:
  question: >-
    After `compact(10)`, your history may still hold some changes from before revision 5. Why does
    etcd reject every read at revision 5, instead of answering from what it has left?
  answer: >-
    Compaction only keeps what a read at revision 10 needs. If a key was put at 3 and again at 8,
    the first put is gone, so a read at 5 would find nothing and report that the key didn't exist.
    Keys that haven't changed would still show up. The client would get a believable list of a state
    that never existed, with no sign that anything is missing.
  guide:
    full: >-
      They describe a key that changed after revision 5, and say that it would wrongly look as if it
      didn't exist.
    partial: >-
      They say that the result might be incomplete, but can't say which keys would be affected.
    none: >-
      They say that everything before revision 10 is gone, or that the read would return newer
      values.
  followUp:
    question: >-
      You page through a long list at revision 10, and the store is compacted at 10 between two
      pages. What does the next page show for a key that was put at 3 and deleted at 12?
    answer: >-
      The value from revision 3. A read at the compacted revision still works, and the key existed
      then.
failure:
  question: >-
    Show me what makes your `compact` discard the last put of a key that was then deleted. Suppose
    it discarded the tombstone but kept that put. What would an operator and the cluster's
    controllers see?
  answer: >-
    Look for a condition that keeps an old change only if it's the key's last one up to that
    revision, counting tombstones. It may simply ask `#at`. Otherwise, the put becomes the key's
    latest change again, so deleted Pods reappear in lists after a compaction. That creates no
    revision and no event, so controllers that are watching don't hear about them until they list
    again.
  guide:
    full: >-
      They show the condition, and explain that deleted objects come back without any event for
      watchers.
    partial: >-
      They see that deleted objects come back, but can't show the condition or say what watchers
      get.
    none: >-
      They say that it only wastes space, or that watchers would miss the original deletion.
  followUp:
    question: >-
      In your actual code, a key is put at revisions 3 and 6, deleted at 8, and put again at 12.
      Which of its changes are left after `compact(7)`, and which after `compact(9)`?
    answer: >-
      First those at 6, 8 and 12, because the put at 6 is the key's value at revision 7. Then only
      the one at 12.
change:
  question: >-
    An operator wants `rollback(r)`, which gives every key the value that it had at revision `r`,
    while the cluster keeps running. How would you add that to your store?
  answer: >-
    Compare a read at `r` with a current one. In a single `write()`, put the old value of each key
    that differs, and delete the keys that didn't exist at `r`. The trap is cutting off the history
    and setting the revision back. Watchers have already seen those revisions, so they'd never hear
    of the rollback, and they'd skip new changes that reuse the numbers.
  guide:
    full: >-
      They append new puts and deletions, and explain why the revision must never go backward.
    partial: >-
      They append new changes, but forget the keys created since `r` or can't say why appending
      matters.
    none: >-
      They remove the changes after `r` from the history, or call `compact`.
  followUp:
    question: >-
      A new store gets two puts to `a`, with different values, and then one to `b`. After your
      `rollback(2)`, what are the `modRevision` and `version` of `a`?
    answer: >-
      They're 5 and 3. The three puts took revisions 2 to 4, and restoring the old value is one more
      put.
