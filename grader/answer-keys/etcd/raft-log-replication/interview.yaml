# Upstream: the extended Raft paper, sections 5.3 and 5.4;
# raft/raft.go (stepLeader, handleAppendEntries), etcd v3.5.0
design:
  question: >-
    A new leader sees that a majority has an entry from an earlier term. Why isn't that enough to
    commit it?
  answer: >-
    Another node may hold a different entry at that index, from a later term than the old entry's.
    Voters compare last terms first, so that node could still win an election and overwrite the
    entry, even though a majority has it. Once a majority has an entry from the current leader's
    term, that node can't win anymore, and everything before that entry is safe too.
  guide:
    full: >-
      They explain that a node whose log ends in a later term could still be elected and overwrite
      the entry.
    partial: >-
      They say that the entry could be overwritten, but not how a node without it could win.
    none: >-
      They repeat that a leader only commits entries from its own term.
  followUp:
    question: >-
      Suppose every node in the cluster has acknowledged that old entry to the new leader. Could a
      later leader still overwrite it, and why or why not?
    answer: >-
      No, because whoever wins has the entry. The leader still waits for an entry of its own term,
      since Raft doesn't make an exception for this case.
failure:
  question: >-
    Show me where your follower decides whether to truncate its log. Suppose it always truncated
    where a message's entries begin, and then appended them. How could a client lose a write that it
    was told had succeeded?
  answer: >-
    Look for a check in `#take` that leaves the log alone when it already has all the entries. In a
    three-node cluster, say one follower acknowledges entries 5 and 6, so the leader commits 6. A
    delayed message with only entry 5 then makes that follower drop 6. If the leader crashes now,
    neither of the other nodes has the write.
  guide:
    full: >-
      They find the check, and trace a delayed message removing an acknowledged entry, followed by a
      change of leader.
    partial: >-
      They find the check and mention delayed messages, but not that the leader has already counted
      the entry.
    none: >-
      They can't find it, or say that truncating is harmless because the leader resends everything.
  followUp:
    question: >-
      A follower's log has the terms 1, 1, 2, 2, and the leader sends entry 3 of term 3, to follow
      entry 2 of term 1. What does your actual code leave in the log?
    answer: >-
      The terms 1, 1, 3. Entry 3 conflicts, so the follower drops it along with entry 4, which the
      message didn't mention.
change:
  question: >-
    etcd limits the size of its messages. Suppose a `MsgApp` may carry at most 100 entries. What
    would you change, and how would a follower that's 1,000 entries behind still get them all?
  answer: >-
    Only `#appendTo` changes: it sends the first 100 entries from `next`. The follower acknowledges
    the last one, so `#accepted` moves `match` and `next` forward, sees that the follower is still
    behind, and sends the next batch. If a message is lost, the next heartbeat response restarts the
    exchange. The trap is moving `match` to the end of the log, which would count entries that were
    never sent.
  guide:
    full: >-
      They cut the entries in one place, and show how each acknowledgment already triggers the next
      batch.
    partial: >-
      They cut the entries in the right place, but can't show what sends the rest.
    none: >-
      They cut the entries on the follower, or say that the rest must wait for new client writes.
  followUp:
    question: >-
      A follower has 150 entries and has committed none. It gets entries 1 to 100, which it already
      has, with a `commit` of 900. What are its last index and commit index afterward?
    answer: >-
      They're 150 and 100. Nothing conflicts, so it keeps its log, but this message only verified
      the first 100 entries.
