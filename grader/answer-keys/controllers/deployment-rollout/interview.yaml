# Upstream: pkg/controller/deployment/rolling.go (reconcileNewReplicaSet, reconcileOldReplicaSets),
# Kubernetes v1.32
design:
  question: >-
    The Deployment controller could delete old Pods and create new ones itself. Why does it keep one
    ReplicaSet per version and only change their sizes?
  answer: >-
    A rollout can take hours or stall, and meanwhile each ReplicaSet keeps its own version running
    by replacing Pods that disappear. The templates and sizes also record how far the rollout has
    come, so a restarted controller can work out the next step from the objects alone. A rollback is
    then just another rollout, toward a ReplicaSet that already exists.
  guide:
    full: >-
      Explains a concrete benefit: both versions keep healing, or a rollout can be resumed or
      reversed from the objects.
    partial: >-
      Mentions code reuse or rollbacks, without saying what the ReplicaSets preserve.
    none: >-
      Says that Deployments manage ReplicaSets and ReplicaSets manage Pods, without a reason.
  followUp:
    question: >-
      A rollout has stalled at eight old Pods and five new ones that never become ready. If someone
      deletes an old Pod, which version replaces it, and which controller creates it?
    answer: >-
      The old version, created by the ReplicaSet controller, because the old ReplicaSet's size is
      still eight.
failure:
  question: >-
    Show me where your code removes old Pods that aren't available. Say all ten old Pods are
    crashing and you roll out a fix with the default limits. Without that part, what would you see?
  answer: >-
    Look in `oldReplicaSetSizes` for the pass that takes each size minus its available Pods, up to
    the budget. Without it, old Pods only go when more than eight are available. The surge allows
    three new Pods, so there are never more than three available, and the crashing Pods never make
    room. The rollout sticks at ten broken Pods and three good ones.
  guide:
    full: >-
      Finds the code, and explains the deadlock: no room for more new Pods, and too few available to
      remove old ones.
    partial: >-
      Finds the code and says that the rollout stalls, but can't say why.
    none: >-
      Says that the broken Pods would only be removed later, or that a test would fail.
  followUp:
    question: >-
      In your code as it is, the ten old Pods are all unavailable, and two of the three new ones are
      available. What size does `oldReplicaSetSizes` give the old ReplicaSet?
    answer: >-
      Six. The budget is 10 + 2 - 8 = 4, so four broken Pods go.
change:
  question: >-
    Add a canary setting. While it's on, a rollout of ten Pods should stop at two new Pods and eight
    old ones. Where and how would your code change?
  answer: >-
    Cap the result of `newReplicaSetSize` at two. The trap is that this isn't enough:
    `oldReplicaSetSizes` keeps shrinking the old ReplicaSets until only the minimum is available,
    which leaves six old Pods and two new ones with the default limits. It also needs a floor, so
    that the old sizes add up to at least the desired count minus the canaries.
  guide:
    full: >-
      Caps the new ReplicaSet and also puts a floor under the old ones.
    partial: >-
      Only caps the new ReplicaSet, and assumes that the old ones stop at eight.
    none: >-
      Lowers `maxSurge`, or creates and deletes Pods directly.
  followUp:
    question: >-
      Suppose you only capped the new ReplicaSet, at one Pod. With 20 desired Pods, both limits at
      25% and every Pod healthy, where would the rollout settle?
    answer: >-
      At one new Pod and 14 old ones, because only 15 have to be available.
