# Upstream: pkg/kubelet/kubelet_node_status.go (registerWithAPIServer, updateNodeStatus) and
# pkg/kubelet/eviction/helpers.go, Kubernetes v1.32
design:
  question: >-
    The kubelet starts every status sync from an up-to-date copy of the Node. But it renews its
    Lease from the copy that it got back last time. Why the difference?
  answer: >-
    Other clients write the Node too. For example, the controller may set `Ready` to `Unknown`, and
    a kubelet that only remembered its last write wouldn't notice that this needs correcting. In
    this exercise, a stale Node also causes a conflict. Nobody else writes the Lease, so the last
    response is almost always current, and skipping the read halves the requests for a heartbeat.
  guide:
    full: >-
      They explain that others change the Node but not the Lease, and name what a stale Node would
      cause.
    partial: >-
      They say that skipping the read saves requests, but not why that's only safe for the Lease.
    none: >-
      They say that the Lease is smaller, or that it never changes.
  followUp:
    question: >-
      Someone deletes the Lease between two heartbeats. Which requests does your next `renewLease`
      send?
    answer: >-
      An update, which is rejected, and then a read of the Lease, which finds nothing. It then reads
      the Node and creates a new Lease.
failure:
  question: >-
    Show me what your code does when the Node already exists. Suppose it treated that like any other
    rejection, and the kubelet restarted. If the disk later filled up, what would an operator see?
  answer: >-
    Look in `register` or a helper for the `AlreadyExists` case, which reads and reconciles the Node
    and counts as success. Without it, registration fails forever, so `syncStatus` never writes.
    `renewLease` doesn't need registration, so the heartbeat continues and the node keeps its old,
    healthy status. `DiskPressure` never appears, and the scheduler keeps sending Pods there.
  guide:
    full: >-
      They find the code, and explain that the status freezes while the Lease keeps the node looking
      healthy.
    partial: >-
      They find the code and see that the status isn't written, but miss that the Lease is still
      renewed.
    none: >-
      They say that there would be two Nodes, or only that `register` returns `false`.
  followUp:
    question: >-
      In your code as it is, an administrator deletes the Node while the kubelet is running. What
      does the next `syncStatus` do?
    answer: >-
      It tries to read the Node five times and returns `false`. It doesn't recreate the Node,
      because it has already registered.
change:
  question: >-
    Short memory spikes keep closing nodes to new Pods. Now a pressure should only be reported once
    it has lasted a minute without a break, and still clear five minutes late. Where and how would
    your code change?
  answer: >-
    In `observePressures`, the memory also needs the time when each pressure's current run began,
    which is forgotten as soon as a call doesn't see it. Only a run that has lasted a minute gets
    reported. The trap is the existing last-seen time. If a short spike still set it, the
    five-minute delay would report that spike anyway, so only a confirmed pressure may start the
    delay.
  guide:
    full: >-
      They track when the unbroken run began, and keep a short spike from starting the five-minute
      delay.
    partial: >-
      They add a start time, but don't reset it, or let a spike start the delay.
    none: >-
      They change `pressureTransitionMs`, or call `syncStatus` less often.
  followUp:
    question: >-
      With your change, a healthy node is low on memory from 12:00 to 12:03, and again for 30
      seconds at 12:10. When does it have `MemoryPressure`?
    answer: >-
      From about 12:01 to 12:08, which is five minutes after the pressure was last seen. The later
      spike is too short to be reported.
