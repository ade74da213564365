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
      Ten nodes each have five open connections to Pod a and five to Pod b. Pod c is added, and each
      node opens three more long-lived connections, so how many does c get?
    answer: >-
      It gets all 30. On every node, c stays the cheapest server, because its count there never
      reaches five.
failure:
  question: >-
    Show me what your code does with a server that's no longer an endpoint but still has
    connections. If it deleted that server right away, what would happen to a client in the middle
    of a download?
  answer: >-
    Look in `syncEndpoints` for a test of the connection counts that sets the weight to 0 instead of
    deleting. The schedulers skip such a server, but `receive` still sends it the packets of
    existing connections. If it were deleted, `receive` would find no server for the client's next
    packet and drop the connection. The download would break during a rollout, even though the Pod
    could have finished it.
  guide:
    full: They find the weight of 0, and trace a deletion through `receive` to a broken download.
    partial: >-
      They find the weight of 0 and mention draining, but can't say what happens to the next packet.
    none: They say that another Pod takes over the download, or only that a test fails.
  followUp:
    question: >-
      With your real code, that download was the server's last connection, and it ends with a FIN.
      When is the server deleted?
    answer: >-
      Only at the first sync after the connection's entry expires. Until then, it counts as
      inactive, and the server stays at weight 0.
change:
  question: >-
    A client that never disconnects can keep a server draining forever. Add a timeout that deletes a
    server ten minutes after it starts draining. What would you change?
  answer: >-
    `syncEndpoints` needs the current time, and a record of when each server started draining that
    lasts between calls. Delete a draining server if it has no connections or if its ten minutes are
    up. The trap is to record the time on every sync: syncs run each minute, so the timeout would
    never expire. Clear the record when the server is deleted or becomes an endpoint again.
  guide:
    full: >-
      They keep a start time per server across syncs, set it once, and clear it when draining ends.
    partial: They keep a start time, but can't say when it's set or cleared.
    none: >-
      They wait inside `syncEndpoints`, or expect the weight or the counts to tell them the time.
  followUp:
    question: >-
      A server starts draining at 12:00, becomes an endpoint again at 12:04, and drains again from
      12:08. If it always has a connection, when does your timeout delete it?
    answer: >-
      At the first sync from 12:18 on. The first start time was cleared at 12:04, so nothing happens
      at 12:10.
