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
      They explain that selectors can overlap, and that the controllers would then count or delete
      each other's Pods.
    partial: >-
      They only mention garbage collection, or mention overlap without saying what goes wrong.
    none: >-
      They say that the owner shows who the Pod belongs to, without a reason.
  followUp:
    question: >-
      You delete the ReplicaSet `web`, which has three Pods, and recreate it before the garbage
      collector has touched them. How many Pods does the new `web` create?
    answer: >-
      Three. The old Pods still name the old uid as their controller, so the new `web` neither
      counts nor adopts them.
failure:
  question: >-
    Show me where your code records the deletions it expects. Without that, a second sync with a
    stale cache would usually just delete the same Pod again. When would it do real harm, and what
    would a user see?
  answer: >-
    Look in `#adjust` or a helper for `expectDeletions`, ahead of the request. Without it, the
    second sync still sees a surplus, and ranks the Pods again. If the ranking has changed in
    between, for example because another Pod has become unready, it deletes a different one. The
    ReplicaSet then drops below its desired count, and has to replace a Pod that it should have
    kept.
  guide:
    full: >-
      They find the call, and explain that the deletion order can change between syncs, so a second
      Pod goes.
    partial: >-
      They find the call and say that too many Pods could be deleted, but not why another one would
      be picked.
    none: >-
      They say that deleting the same Pod twice is the harm, or that the controller would wait
      forever.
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
      They count terminating Pods when creating, but keep them out of the decision to delete.
    partial: >-
      They count terminating Pods everywhere, for example in `isActive`, and miss the effect on
      deleting.
    none: >-
      They add a fixed delay, or say that expectations already do this.
  followUp:
    question: >-
      With your change, a ReplicaSet wants three Pods and has four active and two terminating ones.
      If its expectations are satisfied, what should the next sync do?
    answer: >-
      It should delete exactly one active Pod. Deleting three would leave only one running.
