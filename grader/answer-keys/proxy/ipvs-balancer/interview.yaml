# Upstream: net/netfilter/ipvs/ip_vs_lc.c and ip_vs_core.c (ip_vs_in_hook), Linux v6.6, and
# pkg/proxy/ipvs/graceful_termination.go (GracefulDeleteRS), Kubernetes v1.32
design:
  question: >-
    Least connection sounds as if it should always pick the least busy Pod. Why can't it promise
    that for a Kubernetes Service?
  answer: >-
    A Service has no central load balancer. Each node's kernel picks a server by itself, without
    asking anyone, and it only knows the connections in its own table. A Pod that looks idle from
    this node may have hundreds of connections from other nodes. The count also says nothing about
    how much work each connection causes.
  guide:
    full: >-
      They explain that each node decides alone, and counts only the connections that it handles.
    partial: They only say that some connections cause more work than others.
    none: They repeat the cost formula, or say that the apiserver's counts are out of date.
  followUp:
    question: >-
      Ten nodes use least connection, and each has five open connections to Pod `a` and five to Pod
      `b`. Pod `c` is added, and each node opens three more long-lived connections. How many does
      `c` get?
    answer: >-
      It gets all 30. On every node, `c` stays the cheapest server, because its count there never
      reaches five.
failure:
  question: >-
    Show me what `receive` does with a SYN from a client that's already in the table. Suppose it
    always followed the old entry. What would a busy client that reuses its source ports see during
    a rollout?
  answer: >-
    Look for the old entry being replaced if its connection has ended or its server has weight 0. An
    entry stays in the table after its FIN, so a new connection from a reused port would match it
    and skip the scheduler. It would go to the old server, even though that's draining and its Pod
    may be gone. Those connections would fail, while ones from fresh ports worked.
  guide:
    full: >-
      They find the code, and explain that leftover entries send new connections to a Pod that's
      leaving.
    partial: >-
      They find the code and say that the client sticks to its server, but not why that fails in a
      rollout.
    none: >-
      They say that existing connections break, or that a weight of 0 would keep the new ones away.
  followUp:
    question: >-
      With your real code, a draining server's last connection ends with a FIN. When is the server
      deleted?
    answer: >-
      Only at the first sync after the connection's entry expires. Until then, it counts as
      inactive, and the server stays at weight 0.
change:
  question: >-
    Add session affinity, so that new connections from one machine go to the same server as its
    previous one, whichever scheduler is in use. What would you change?
  answer: >-
    Keep a second map, from the client's IP address to a server, and check it in `#open` before
    asking the scheduler. The key must leave out the port, which differs for each connection. The
    trap is following that map blindly. If the server has weight 0 or is gone, pick a new one and
    remember it, or a regular client would keep a server from ever draining.
  guide:
    full: >-
      They remember a server per IP address without the port, and pick again if it's draining or
      gone.
    partial: >-
      They remember a server per IP address, but would still use it while it's draining.
    none: >-
      They rely on the connection table as it is, or key the new map by address and port.
  followUp:
    question: >-
      With your change, a client is connected to `a` when `a` starts draining, and its second
      connection goes to `b`. Where do the first connection's packets go now, and where does a third
      connection go?
    answer: >-
      The first connection stays on `a`, because it has its own entry in the connection table. The
      third goes to `b`.
