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
      later leader still overwrite it?
    answer: >-
      No, because whoever wins has the entry. The leader still waits for an entry of its own term,
      since Raft doesn't make an exception for this case.
failure:
  question: >-
    Show me where your follower decides whether to truncate its log. Suppose it always truncated
    where a message's entries begin, and then appended them. How could a client lose a write that it
    was told had succeeded?
  answer: >-
    Look for a check in `#take` that leaves the log alone when it already has all the entries. Say
    one of three nodes acknowledges entries 5 and 6, so the leader commits 6. A delayed message with
    only entry 5 then makes that follower drop 6. If the leader crashes now, the other two nodes
    elect a leader that doesn't have the write.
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
    etcd can add a member as a learner, which receives the log but doesn't vote. Suppose your
    constructor also got a list of learners. What would change in your replication code?
  answer: >-
    `becomeLeader` adds the learners to `#peers`, so that they get entries and catch up like any
    follower. The following side doesn't change. The trap is counting them toward a commit:
    `committedIndex` must still get only the voters. Learners take no part in elections, so an entry
    that relied on their copies could be missing from the next leader's log.
  guide:
    full: >-
      They replicate to learners as peers, keep them out of the majority, and say why counting them
      is unsafe.
    partial: >-
      They replicate to learners and keep them out of the majority, but can't say why.
    none: >-
      They add the learners to the voters, or can't say where the leader decides whom to send to.
  followUp:
    question: >-
      The leader and two learners have reached index 9, and the other two voters have reached 4 and
      6. If all entries are from the leader's term, what's committed?
    answer: >-
      Everything up to 6, the highest index that two of the three voters have.
