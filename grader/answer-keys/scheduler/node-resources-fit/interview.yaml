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
      A node has 4 allocatable CPUs, and its Pods request 1 in total but are using 3.9. What's the
      most CPU that a new Pod can request and still fit?
    answer: >-
      Three CPUs. That much hasn't been requested, and the filter never sees how busy the node is.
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
    Users can now resize a running container. Its spec changes at once, and its status shows the old
    requests until the kubelet catches up. How would you change your code so that a node is never
    overfilled?
  answer: >-
    In `podRequest`, count the larger of each container's spec and status, resource by resource, for
    example with `larger`. The filter and the score need no change, because their totals come from
    `podRequest`. The trap is to trust only one of the two. The spec would give away room that a
    shrinking container still holds, and the status would give away room that a growing one is about
    to take.
  guide:
    full: >-
      They take the larger of the two in `podRequest`, and give the reason for both shrinking and
      growing.
    partial: >-
      They change `podRequest`, but only account for shrinking or only for growing.
    none: >-
      They add the two together, measure actual usage, or only check the new Pod.
  followUp:
    question: >-
      On a node with 4 CPUs, one Pod is shrinking from 2 to 1 and another is growing from 1 to 1.5.
      Until the kubelet catches up, how much can a new Pod request?
    answer: >-
      Half a CPU. The two Pods count as 2 and 1.5, which makes 3.5.
