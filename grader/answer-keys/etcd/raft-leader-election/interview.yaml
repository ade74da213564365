# Upstream: the extended Raft paper, sections 5.2 and 5.4.1;
# raft/raft.go (campaign, poll, Step), etcd v3.4.23
design:
  question: >-
    When a voter compares a candidate's log with its own, it looks at the last entry's term before
    the length. Why not simply prefer the longer log?
  answer: >-
    A leader that's cut off can keep appending entries that never reach a majority, so a long log
    may be full of writes that never succeeded. Meanwhile, a newer leader may have committed entries
    in a shorter log. If the long, stale log won the election, it would overwrite writes that
    clients were told had succeeded.
  guide:
    full: >-
      They explain how a log can be long but stale, and that electing it could lose committed
      writes.
    partial: >-
      They say that a later term means newer data, but not what could be lost.
    none: >-
      They repeat the comparison rule, or confuse the last entry's term with the election's term.
  followUp:
    question: >-
      In a five-node cluster with identical logs, the leader sends a new entry to just one follower,
      and then crashes. Which of the other four can win the election, and why?
    answer: >-
      Any of them. The three without the entry are a quorum and can vote for each other, which is
      safe because the entry was never committed.
failure:
  question: >-
    Show me where your candidate forgets the votes from its previous election. Suppose it kept
    counting them. In a five-node cluster, how could that end up corrupting the data?
  answer: >-
    Look for the collected votes being discarded when a new election starts. Otherwise, A could
    count B's vote from term 1 and C's from term 2, and lead term 2. But B can vote again in term 2,
    and elect D together with E. Two leaders then write different entries with the same index and
    term, and the members end up with different data.
  guide:
    full: >-
      They find the reset, and show how an old voter can help elect a second leader in the same
      term.
    partial: >-
      They find the reset and say that there could be two leaders, but can't say how.
    none: >-
      They can't find it, or only say that the count would be wrong.
  followUp:
    question: >-
      In your actual code, B's vote for term 1 is delayed, and arrives after the candidate has
      started term 2 and reset its votes. What stops it from being counted?
    answer: >-
      The term check in `step`. A message from an older term never reaches the code that counts
      votes.
change:
  question: >-
    A leader that's cut off never finds out. Suppose it should step down, as etcd's does, when it
    hasn't heard from a quorum for `electionTick` ticks. How would you change your code?
  answer: >-
    In `step`, have the leader record which voters respond in its term. In `tick`, use a counter
    separate from the heartbeat's, and every `electionTick` ticks, check whether those voters and
    the leader make a quorum, then clear the record. If they don't, become a follower with no known
    leader. The trap is clearing the vote: the term hasn't changed, so the node must not vote again.
  guide:
    full: >-
      They track distinct responders in each period, count the leader itself, and keep the term and
      vote when stepping down.
    partial: >-
      They track responders and check in `tick`, but never clear the record, leave out the leader,
      or clear the vote.
    none: >-
      They wait for a message with a newer term, or step down when any one follower is silent.
  followUp:
    question: >-
      In a five-node cluster, the leader gets ten responses from B during one period, and one each
      from C and D during the next. When does it step down?
    answer: >-
      At the end of the first period. B and the leader are only two nodes, and it needs three,
      however many messages B sends.
