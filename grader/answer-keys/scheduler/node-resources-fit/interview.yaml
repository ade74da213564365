# Upstream: pkg/scheduler/framework/plugins/noderesources/fit.go (fitsRequest), Kubernetes v1.32,
# and resource/helpers.go (PodRequests), component-helpers v0.32
design:
  question: >-
    When it scores nodes, the scheduler pretends that a container without requests asks for a little
    CPU and memory. When it filters them, it doesn't. Why the difference?
  answer: >-
    The scheduler never sees actual usage, so Pods without requests would leave a node's score
    unchanged, and could all pile onto the same node. A pretend request spreads them out. A wrong
    guess in a score only changes which node is preferred. In the filter, it would reject nodes and
    leave Pods Pending for lack of resources that nobody asked for.
  guide:
    full: >-
      They say that such Pods would pile onto one node, and that a guess in the filter would keep
      Pods from running.
    partial: >-
      They give the reason for only the score or only the filter.
    none: >-
      They say that it avoids a division by zero, or that the container is given those resources.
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
    Look in `podRequest` for a check of `restartPolicy` that carries the sidecar's request into all
    later stages. Without it, a Pod would count as the larger of its proxy and its app, although
    they run together. The scheduler would see room that isn't there and overfill nodes. A real
    kubelet checks again, so the extra Pods would fail with a reason such as `OutOfcpu`.
  guide:
    full: >-
      They find the check, and trace the low total to overfull nodes with rejected or starved Pods.
    partial: >-
      They find the check and say that the total is too low, but not what happens to the nodes.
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
