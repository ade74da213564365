# Upstream: pkg/scheduler/framework/plugins/noderesources/fit.go (fitsRequest), Kubernetes v1.32,
# and resource/helpers.go (PodRequests), component-helpers v0.32
design:
  question: >-
    The scheduler can reject a node for lack of CPU while that node is almost idle. Why does it go
    by requests instead of measuring what the Pods actually use?
  answer: >-
    Usage changes, but a placement lasts, because the scheduler never moves a running Pod. A node
    that was filled at night, when its Pods were quiet, would be overloaded at noon. A request
    reserves what a Pod will need, so the decision still holds when all the Pods get busy. The price
    is idle capacity when people request too much.
  guide:
    full: >-
      They say that usage can rise later, when the Pods are already placed and overload the node.
    partial: They say that usage varies or that requests are reservations, without the consequence.
    none: They say that requests are easier to read, or that a Pod can't exceed its request.
  followUp:
    question: >-
      A node has 4 allocatable CPUs, and its Pods request 1 in total but are using 3.9. Does a new
      Pod that requests 2 CPUs fit?
    answer: >-
      Yes. Three CPUs haven't been requested, and the filter never sees how busy the node is.
failure:
  question: >-
    Show me where your code tells a sidecar from an ordinary init container. If it treated them
    alike, what would go wrong in a busy cluster where every Pod has a proxy sidecar?
  answer: >-
    Look in `podRequest` for a test of `restartPolicy` that carries the sidecar's request into all
    later stages. Without it, a Pod would count as the larger of its proxy and its app, although
    they run together. The scheduler would see room that isn't there and overfill nodes. A real
    kubelet checks again, so the extra Pods would fail with a reason such as `OutOfcpu`.
  guide:
    full: >-
      They find the test, and trace the low total to overfull nodes with rejected or starved Pods.
    partial: >-
      They find the test and say that the total is too low, but not what happens to the nodes.
    none: They say that Pods would request too much, or only that a test fails.
  followUp:
    question: >-
      A Pod starts a 300m sidecar, then a 1000m init container, then a 500m app. What does it
      request, and what if you swap the first two?
    answer: >-
      It requests 1300m, because the sidecar runs alongside the init container. Swapped, the init
      container runs alone, and the peak is 1000m.
change:
  question: >-
    To save money, an operator wants Pods packed onto as few nodes as possible, so that empty nodes
    can be shut down. How would you change your code?
  answer: >-
    In `scoreLeastAllocated`, score the share of each resource that would be requested, including
    the new Pod, or subtract the old score from 100. Leave the filter alone, since it's what stops a
    node from overflowing. The trap is that the default requests used for scoring can push the share
    past 100%, so cap it. Upstream calls this `MostAllocated`.
  guide:
    full: >-
      They reverse the score, keep it within 0 to 100, and rely on the filter to stop overfilling.
    partial: >-
      They reverse the score, but can't say what limits it or what happens when a node is full.
    none: They loosen the filter or lower the Pods' requests.
  followUp:
    question: >-
      Node a has 4 CPUs with 1 requested, and node b has 16 with 6 requested. Going by CPU alone,
      which one gets a Pod that requests 2?
    answer: >-
      Node a does. With the new Pod it would be 75% full, while b would be 50% full.
