# Upstream: mvcc/kvstore_txn.go (put, deleteRange), mvcc/key_index.go (compact), etcd v3.4.23
design:
  question: >-
    Every key already has a `version` that counts its puts. Why does etcd also number all changes
    with one revision counter for the whole store?
  answer: >-
    Versions of different keys can't be compared, and a version starts over when its key is
    recreated. One counter puts all changes in a single order, so one number identifies a state of
    the whole store. A client can then ask for everything that it missed since that number, or read
    every page of a long list as of the same moment.
  guide:
    full: >-
      They say that one number orders changes across keys, and give a use, such as resuming a watch
      or reading a consistent list.
    partial: >-
      They say that revisions order the changes or let you read the past, but not why per-key
      versions can't do that.
    none: >-
      They only describe how the two numbers go up.
  followUp:
    question: >-
      You read a Pod twice, and its `modRevision` has gone from 100 to 160. From those two numbers,
      how many times was it written in between?
    answer: >-
      At least once, and you can't tell how many times more. The revisions in between may all belong
      to other keys.
failure:
  question: >-
    Show me where your code records that a key was deleted. Suppose it just removed that key's
    changes from the history instead. What would go wrong in a cluster when a Pod is deleted?
  answer: >-
    Look for `deleteRange` appending a `deletion(...)`, the tombstone, to `#history`. Without it, a
    fresh read looks right, but `changes` has no deletion to report, so watchers never hear about
    it. A controller keeps counting the Pod in its cache and doesn't replace it. Reads at older
    revisions lose the Pod too.
  guide:
    full: >-
      They find the tombstone, and explain that watchers miss the deletion and keep acting on a Pod
      that's gone.
    partial: >-
      They find the tombstone and say that history is lost, but don't get to what a watcher or
      controller does.
    none: >-
      They can't find it, or say that the key wouldn't be deleted.
  followUp:
    question: >-
      In your actual code, a key is deleted at revision 8, and `compact(10)` discards its tombstone.
      What does a watcher get when it comes back and asks for the changes from revision 7?
    answer: >-
      A `Compacted` error. It has to list all keys again, and that's how it finds out that the key
      is gone.
change:
  question: >-
    Suppose scanning the whole history on every read has become too slow, and you want an index by
    key, as etcd has. How would you change your code?
  answer: >-
    Add a map from each key to its changes in revision order, which `put` and `deleteRange` append
    to and `#at` searches. It has to hold older changes and tombstones, because an index of latest
    values breaks reads of the past. `compact` must prune it just as it prunes the history, and
    `write()` must give its copy a separate index and take it back at the end.
  guide:
    full: >-
      They keep several changes per key, and update the index on puts, deletions and compaction.
    partial: >-
      They keep several changes per key, but forget deletions or compaction.
    none: >-
      They map each key to its latest value, or can't say which methods would change.
  followUp:
    question: >-
      A key was put at revisions 3 and 6, deleted at 8, and put again at 12. Which of its changes
      must your index still hold after `compact(7)`?
    answer: >-
      Those at 6, 8 and 12. The put at 6 is older than the compaction, but it's still the key's
      value at revision 7.
