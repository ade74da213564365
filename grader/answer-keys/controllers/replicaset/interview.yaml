# Upstream: pkg/controller/replicaset/replica_set.go (manageReplicas) and
# pkg/controller/controller_ref_manager.go (ClaimObject), Kubernetes v1.32
design:
  question: >-
    A ReplicaSet's selector already says which Pods it wants. Why does Kubernetes also record an
    owner on each Pod, instead of counting every Pod whose labels match?
  answer: >-
    Labels aren't exclusive, so two ReplicaSets can select the same Pods. If one wanted three and
    the other five, they would fight forever, one deleting what the other creates. An owner
    reference gives each Pod at most one controller, and the others leave it alone. It also tells
    the garbage collector which Pods to delete along with a ReplicaSet.
  guide:
    full: >-
      Explains that selectors can overlap, and that the controllers would then count or delete each
      other's Pods.
    partial: >-
      Only mentions garbage collection, or mentions overlap without saying what goes wrong.
    none: >-
      Says that the owner shows who the Pod belongs to, without a reason.
  followUp:
    question: >-
      You delete the ReplicaSet `web`, which has three Pods, and recreate it before the garbage
      collector has touched them. How many Pods does the new `web` create?
    answer: >-
      Three. The old Pods still name the old uid as their controller, so the new `web` neither
      counts nor adopts them.
failure:
  question: >-
    Show me what your code does about expectations when the apiserver rejects some new Pods. Say a
    quota blocks two of five, and an administrator raises it a moment later. Without that code, what
    would they see?
  answer: >-
    Look in `#adjust` or a helper for code that lowers the expectation by the number of Pods that
    weren't created. Without it, the controller waits for two Pods that will never reach its cache,
    so every retry skips creating. The ReplicaSet stays at three of five for minutes, although
    there's room now. It only recovers at a sync after the expectation has expired.
  guide:
    full: >-
      Finds the code, and explains that retries create nothing because they wait for Pods that don't
      exist.
    partial: >-
      Finds the code and says that the count is off, but not that the ReplicaSet stalls.
    none: >-
      Points only to returning the error, or says that too many Pods would be created.
  followUp:
    question: >-
      In your code as it is, you create three Pods, and only one has reached the cache when a user
      scales to zero. What does the next sync delete?
    answer: >-
      Nothing, because two creations are still expected. Once those Pods arrive, a sync deletes all
      three.
change:
  question: >-
    Each Pod needs a scarce GPU, so a ReplicaSet should now wait until a terminating Pod is gone
    before replacing it. Where and how would your code change?
  answer: >-
    In `#adjust`, count this ReplicaSet's terminating Pods and subtract them from the number to
    create. They have to come from the Pod cache, because `pods` only holds active ones. The trap is
    simply treating them as active: during a scale-down, they would look like a surplus and could
    get healthy Pods deleted. `#podDeleted` already triggers a sync once a Pod is gone.
  guide:
    full: >-
      Counts terminating Pods when creating, but keeps them out of the decision to delete.
    partial: >-
      Counts terminating Pods everywhere, for example in `isActive`, and misses the effect on
      deleting.
    none: >-
      Adds a fixed delay, or says that expectations already do this.
  followUp:
    question: >-
      With your change, a ReplicaSet wants three Pods and has four active and two terminating ones.
      If its expectations are satisfied, what should the next sync do?
    answer: >-
      It should delete exactly one active Pod. Deleting three would leave only one running.
