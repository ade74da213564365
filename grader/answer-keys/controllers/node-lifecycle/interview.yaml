# Upstream: pkg/controller/nodelifecycle/node_lifecycle_controller.go (tryUpdateNodeHealth,
# handleDisruption), Kubernetes v1.32
design:
  question: >-
    When every node has gone silent, the controller sets all eviction rates to zero. Why does it
    also remove the eviction taints that nodes already have?
  answer: >-
    The rate only limits new taints. A taint that's already there is a running countdown, and the
    node's Pods are evicted when their 300 seconds are up, whatever the rate. Nodes don't all go
    silent at the same instant, so some may have been tainted before the controller realized that
    it's probably the one that's cut off. Their Pods are likely to be healthy, and have nowhere else
    to go.
  guide:
    full: >-
      They explain that an existing taint still evicts Pods later, because the rate only controls
      new taints.
    partial: >-
      They say that the nodes are probably healthy, but not why a rate of zero doesn't protect them.
    none: >-
      They say that it lets new Pods be scheduled there, or only that the network may be down.
  followUp:
    question: >-
      In one of three zones, nine of the ten nodes have gone silent together. What happens to that
      zone's eviction rate when the tenth goes silent too?
    answer: >-
      It goes up, from zero to the normal rate. The other zones still respond, so the controller
      concludes that this zone is really down.
failure:
  question: >-
    Show me where your code records when it last heard from a node. Suppose it stored the Lease's
    own timestamp there, and a node whose clock is an hour fast loses power. What would users see?
  answer: >-
    Look in `observe` for `at` being set to `now` when a timestamp has changed. With the node's
    timestamp, the last heartbeat would be an hour in the future, so `isSilent` would stay false for
    about an hour. The node and its Pods would still look ready. Services would keep sending
    requests to the dead Pods, and nothing would replace them.
  guide:
    full: >-
      They find the code, and trace the bug to a dead node that looks ready for an hour, so its Pods
      aren't replaced.
    partial: >-
      They find the code and mention clock skew, but not what happens to the Pods.
    none: >-
      They say that the node would be evicted too early, or can't say which clock their code uses.
  followUp:
    question: >-
      In your code as it is, a ready node dies, and 40 seconds later the controller restarts. How
      long after the restart does the node count as silent?
    answer: >-
      After just over 50 seconds, because the first observation counts as a heartbeat.
change:
  question: >-
    Operators want a zone to save up three unused turns, so that after a quiet hour, three lost
    nodes are tainted in the same pass. Where and how would your code change?
  answer: >-
    `TaintQueue` needs a balance of turns that grows with elapsed time at the current rate, is
    capped at three, and drops by one for each name released. `#updateEvictionTaints` must then call
    `next` until it returns nothing, rather than once per zone. The trap is a rate of zero: saved
    turns mustn't be spent then, or nodes would be tainted just when evictions should stop.
  guide:
    full: >-
      They keep a capped balance, release several nodes per pass, and release none at rate zero.
    partial: >-
      They keep a capped balance, but still taint one node per pass, or spend saved turns at rate
      zero.
    none: >-
      They triple the rate, or call `next` three times without changing the queue.
  followUp:
    question: >-
      With your change, a zone of 100 nodes has just spent all its turns, at the normal rate. If
      four more nodes join the queue 25 seconds later, how many are tainted in that pass?
    answer: >-
      Two. At one turn every ten seconds, only two whole turns have built up.
