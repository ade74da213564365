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
      Explains that the scheduler checks whether the Pod fits, and what skipping it would cost.
    partial: >-
      Says that the scheduler runs checks, but can't name one or say why it matters.
    none: >-
      Says that only the scheduler can set `nodeName`, or that it might find a better node.
  followUp:
    question: >-
      Node `n2` is full, so its DaemonSet Pod stays pending with no `nodeName`. How many Pods does
      `n2` have waiting after ten more syncs, and why?
    answer: >-
      Still one. The controller reads the node from the pending Pod's affinity, so `n2` doesn't
      count as missing a Pod.
failure:
  question: >-
    Show me where your rolling update counts unavailable Pods. Suppose it only counted old ones, and
    you released a log collector that never becomes ready. What would the operator of a 100-node
    cluster see?
  answer: >-
    Look in `podsToReplace` for a count of all unavailable Pods, old and new, that's subtracted from
    `maxUnavailable`. If new Pods didn't count, a crashing replacement wouldn't use up the limit, so
    the controller would go on to delete the next healthy old Pod. The broken version would replace
    the working one on all 100 nodes, instead of stalling at the first.
  guide:
    full: >-
      Finds the count, and explains that the broken version spreads to every node instead of
      stalling.
    partial: >-
      Finds the count and says that the limit is exceeded, but not how far it goes.
    none: >-
      Says that the update would stall or roll back, or can't find the count.
  followUp:
    question: >-
      One new Pod and one old Pod are unavailable, and eight old Pods are available. With a
      `maxUnavailable` of 3, how many Pods does your actual code delete?
    answer: >-
      Two: the unavailable old Pod, and one available old Pod, which brings the total unavailable to
      three.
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
      Creates first, deletes once the new Pod is available, and sees that `findSurplus` would remove
      the new Pod.
    partial: >-
      Reverses the order of creating and deleting, but misses `findSurplus`.
    none: >-
      Only changes `maxUnavailable`, or can't say which functions are involved.
  followUp:
    question: >-
      With your change, someone updates a DaemonSet whose Pods all need the same host port. How far
      does the update get?
    answer: >-
      No node gets updated. The new Pod stays pending because the old one holds the port, and the
      old one stays because the new one isn't available.
