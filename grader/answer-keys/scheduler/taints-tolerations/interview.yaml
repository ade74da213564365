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
    Look in `filterTaints`, or a helper it calls, for a test that covers both effects. A separate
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
    Nodes now have taints such as `reliability=950`. Add a `Gt` operator, so that a toleration with
    the value `900` matches any taint with that key and a higher number. What would you change?
  answer: >-
    Add a case to `toleratesTaint`, after the key and effect checks, that tests whether the taint's
    value is greater than the toleration's. The filters and the score need no change if they all use
    that function. The trap is that values are strings, and as a string, `1000` sorts before `900`.
    Parse both, and don't match if either is empty or isn't an integer.
  guide:
    full: They extend `toleratesTaint`, keep the key and effect checks, and compare parsed numbers.
    partial: They pick the right function, but compare strings or skip the key and effect checks.
    none: They can't say where the operator is handled, or change only `filterTaints`.
  followUp:
    question: >-
      Three nodes each have one `PreferNoSchedule` taint, with a `reliability` of 800, 900 and 1000.
      If that toleration has no effect set, what does `scoreTaints` return?
    answer: >-
      It returns 0, 0 and 100. Only 1000 is greater than 900, so the first two nodes tie for the
      most untolerated taints.
