# Upstream: pkg/controller/deployment/rolling.go (reconcileNewReplicaSet, reconcileOldReplicaSets),
# Kubernetes v1.32
design:
  question: >-
    To see how much room is left for new Pods, the Deployment controller adds up the sizes of its
    ReplicaSets. Why doesn't it count the Pods that actually exist?
  answer: >-
    A size changes at once, but the Pods only appear later, when the ReplicaSet controller has
    created them. If the Deployment controller counted Pods, its next sync could find the same room
    still free and hand it out again. With ten Pods and a surge of three, the new size could go from
    three to six to nine. Sizes include the Pods that have only been requested.
  guide:
    full: >-
      They explain that Pods appear late, so repeated syncs would use the same room again and exceed
      `maxSurge`.
    partial: >-
      They say that the number of Pods can lag behind the sizes, but not what the next sync would
      do.
    none: >-
      They say that the two are the same, that adding is faster, or only that the controller never
      touches Pods.
  followUp:
    question: >-
      Ten Pods are wanted, with a surge of three. The old size has just dropped from ten to eight,
      and those two Pods are slow to stop. What size does your code give the new ReplicaSet next,
      and how many Pods can then be running?
    answer: >-
      Five, so 15 Pods can be running for a while. Terminating Pods aren't part of any size, so
      `maxSurge` doesn't cover them.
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
      They find the code, and explain the deadlock: no room for more new Pods, and too few available
      to remove old ones.
    partial: >-
      They find the code and say that the rollout stalls, but can't say why.
    none: >-
      They say that the broken Pods would only be removed later, or that a test would fail.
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
      They cap the new ReplicaSet and also put a floor under the old ones.
    partial: >-
      They only cap the new ReplicaSet, and assume that the old ones stop at eight.
    none: >-
      They lower `maxSurge`, or create and delete Pods directly.
  followUp:
    question: >-
      Suppose you only capped the new ReplicaSet, at one Pod. With 20 desired Pods, both limits at
      25% and every Pod healthy, where would the rollout settle?
    answer: >-
      At one new Pod and 14 old ones, because only 15 have to be available.
