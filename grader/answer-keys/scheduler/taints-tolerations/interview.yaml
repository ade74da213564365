# Upstream: pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go (Filter, Score) and
# staging/src/k8s.io/api/core/v1/toleration.go (ToleratesTaint), Kubernetes v1.32
design:
  question: >-
    Node affinity can already keep a Pod away from certain nodes. Why does Kubernetes need taints as
    well?
  answer: >-
    Affinity is written in the Pod, so it only restricts Pods whose authors thought of it. To
    reserve GPU nodes that way, you'd have to edit every other workload, including future ones. A
    taint is set once on the node and reverses the default: every Pod stays away unless it has a
    toleration.
  guide:
    full: They explain that a taint also repels Pods that say nothing, so nobody has to edit them.
    partial: They say that taints are on nodes and affinity is on Pods, but not why that matters.
    none: They only define a taint, or say that tolerations attract Pods to nodes.
  followUp:
    question: >-
      The GPU nodes have both a label and a `NoSchedule` taint. Where does a Pod run if it requires
      that label but has no toleration?
    answer: >-
      Nowhere, so it stays Pending. The taint rules out the GPU nodes, and its affinity rules out
      all the others.
failure:
  question: >-
    Show me where your code keeps new Pods off a node with a `NoExecute` taint. If it only checked
    `NoSchedule`, what would an operator see after putting a `NoExecute` taint on a node that runs a
    Deployment's Pods?
  answer: >-
    Look in `filterTaints`, or a helper it calls, for a check that covers both effects. A separate
    controller would still evict the Pods, and their ReplicaSet would replace them. The scheduler
    could put the replacements on the same node, which now looks attractively empty. They'd be
    evicted again, or rejected by a real kubelet. The operator would see Pods created and lost in a
    loop, and too few replicas available.
  guide:
    full: >-
      They find the check, and describe a loop in which Pods land there, are evicted or rejected,
      and are replaced.
    partial: >-
      They find the check and say that Pods land on the node, but miss that it repeats.
    none: They say that the running Pods would no longer be evicted, or only that a test fails.
  followUp:
    question: >-
      With your real code, a new Pod tolerates that taint with `tolerationSeconds: 60`. What does
      your filter say about the node, and what happens to a Pod that lands there?
    answer: >-
      The filter accepts the node, because it ignores the time limit. If the taint stays, the Pod is
      evicted about a minute later.
change:
  question: >-
    Training Pods tolerate the GPU nodes' `NoSchedule` taint, but often land elsewhere. Suppose a
    Pod should now prefer the nodes that were reserved for it in this way, and other Pods shouldn't.
    How would you change your code?
  answer: >-
    Leave the filters alone. In `scoreTaints`, or a new score, reward a node for each `NoSchedule`
    taint that the Pod tolerates, and keep the result between 0 and 100. The trap is that a
    toleration with no key and `Exists` matches every taint. Such a Pod would be drawn to the GPU
    nodes, and even to cordoned ones, so only count tolerations that name the key.
  guide:
    full: >-
      They reward tolerated taints in the score, and leave out tolerations that match every taint.
    partial: >-
      They reward tolerated taints in the score, but also for a Pod that tolerates everything.
    none: >-
      They reject untainted nodes in the filter, or say that a toleration already attracts a Pod.
  followUp:
    question: >-
      With your change, a Pod's only toleration is `key: gpu`, with no other fields. One node has
      the taint `gpu=a100:NoSchedule`, and the other has none. Where does the Pod go, and why?
    answer: >-
      To the untainted node. The operator defaults to `Equal` and the empty value isn't `a100`, so
      the filter rejects the GPU node before it's scored.
