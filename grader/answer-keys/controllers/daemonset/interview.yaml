# Upstream: pkg/controller/daemon/daemon_controller.go (podsShouldBeOnNode) and update.go
# (rollingUpdate), Kubernetes v1.32
design:
  question: >-
    The DaemonSet controller already knows which node each Pod is for. Why does it give the Pod an
    affinity and wait for the scheduler, instead of setting `nodeName` itself?
  answer: >-
    Choosing a node isn't the same as knowing that the Pod fits there. The scheduler checks free
    memory, CPU and ports, and keeps the Pod pending until there's room. If the controller set
    `nodeName`, it would have to duplicate those rules, or a full node's kubelet would reject one
    Pod after another. The affinity fixes the node and leaves the rest to the scheduler.
  guide:
    full: >-
      They explain that the scheduler checks whether the Pod fits, and what skipping it would cost.
    partial: >-
      They say that the scheduler runs checks, but can't name one or say why it matters.
    none: >-
      They say that only the scheduler can set `nodeName`, or that it might find a better node.
  followUp:
    question: >-
      Node `n2` is full, so its DaemonSet Pod stays pending with no `nodeName`. How many Pods does
      `n2` have waiting after ten more syncs, and why?
    answer: >-
      Still one. The controller reads the node from the pending Pod's affinity, so `n2` doesn't
      count as missing a Pod.
failure:
  question: >-
    A node runs out of memory one night, and its log collector's Pod ends up `Failed`. Show me what
    your code does with that Pod. If it treated it like any other, what would the operator see the
    next morning?
  answer: >-
    Look in `findSurplus` for finished Pods being returned for deletion. Without that, the failed
    Pod would be the one that stays, because it's the only Pod on its node. `planPods` only reports
    a node that has no Pod at all, so it would never ask for a replacement. The node would have a
    failed Pod and no collector until someone deleted that Pod.
  guide:
    full: >-
      They find the code, and explain that the failed Pod stays and keeps its node from getting a
      new one.
    partial: >-
      They find the code and say that the failed Pod stays, but not that it blocks its replacement.
    none: >-
      They say that a new Pod would run beside the failed one, or that the kubelet would restart it.
  followUp:
    question: >-
      In your code as it is, a node's only Pod has just failed. What does `planPods` say about that
      node now, and when does its answer change?
    answer: >-
      The Pod is surplus, but the node isn't missing a Pod yet. It only becomes missing once the old
      Pod is completely gone.
change:
  question: >-
    During an update, a node's new Pod should now start beside the old one, and the old one should
    only go once the new one is available. Where and how would your code change?
  answer: >-
    `planPods` must create a Pod on a limited number of nodes that only have an old one, and
    `podsToReplace` must wait until that node's new Pod is available. The trap is `findSurplus`,
    which keeps only the oldest Pod and would delete the new one right away. It has to know which
    Pods are old, and allow one of each version.
  guide:
    full: >-
      They create first, delete once the new Pod is available, and see that `findSurplus` would
      remove the new Pod.
    partial: >-
      They reverse the order of creating and deleting, but miss `findSurplus`.
    none: >-
      They only change `maxUnavailable`, or can't say which functions are involved.
  followUp:
    question: >-
      With your change, someone updates a DaemonSet whose Pods all need the same host port. How far
      does the update get?
    answer: >-
      No node gets updated. The new Pod stays pending because the old one holds the port, and the
      old one stays because the new one isn't available.
