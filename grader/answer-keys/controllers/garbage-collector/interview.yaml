# Upstream: pkg/controller/garbagecollector/garbagecollector.go (attemptToDeleteItem) and
# graph_builder.go (processGraphChanges), Kubernetes v1.32
design:
  question: >-
    Deleting an owner with `--cascade=orphan` is meant to leave its dependents alone. Why does that
    need a finalizer and work from the garbage collector, when a background deletion removes the
    owner at once?
  answer: >-
    The dependents still refer to the owner. Once it's gone, nothing records how it was deleted, so
    the garbage collector would see objects with an absent owner and delete them. Leaving them alone
    therefore takes work: each one has to lose its reference first. The finalizer keeps the owner
    around until that's done, even if the garbage collector crashes halfway.
  guide:
    full: >-
      They explain that dependents with a reference to a missing owner get deleted, so the
      references must go first.
    partial: >-
      They say that the references have to be removed, but not what would happen if the owner went
      first.
    none: >-
      They say that the finalizer protects the dependents, or that leftover references are just
      untidy.
  followUp:
    question: >-
      A ReplicaSet with five Pods is being deleted that way. After two of them have lost their
      reference, someone removes the finalizer by hand. What's left in the end?
    answer: >-
      Only those two Pods. The other three now have an absent owner, so the garbage collector
      deletes them.
failure:
  question: >-
    Show me where your code queues an object's previous owners after a change. If it only queued the
    dependents, what would someone see after deleting a Deployment in the foreground?
  answer: >-
    Look in `#change` for the owners being read from the graph before `setOwners` replaces them.
    Without that, the deletion still travels down, and the Pods disappear. But nothing rechecks the
    ReplicaSet when its last Pod is gone, so it keeps its finalizer and blocks the Deployment. Both
    stay marked for deletion, and `kubectl delete` hangs.
  guide:
    full: >-
      They find the code, and explain that the Pods go but their owners stay, because nothing
      rechecks them.
    partial: >-
      They find the code and say that the deletion hangs, but not which objects remain or why.
    none: >-
      They say that the Pods would never be deleted, or can't find the code.
  followUp:
    question: >-
      With that same bug, someone deletes a Deployment in the background instead. What's left in the
      end?
    answer: >-
      Nothing. No owner waits in a background deletion, so queueing the dependents is enough.
change:
  question: >-
    An object with a `keep` annotation should now survive when its last owner is deleted, whether in
    the background or the foreground. Where and how would your code change?
  answer: >-
    In `#judge`, when no owner is solid and the object has the annotation, remove its owner
    references instead of deleting it. The trap is just skipping the deletion. The object's
    reference could then still block an owner that's being deleted in the foreground, and that owner
    would wait forever. Removing the reference also makes `#change` queue the owner again.
  guide:
    full: >-
      They change `#judge`, and remove the references so that a waiting owner isn't blocked.
    partial: >-
      They skip the deletion in `#judge`, but leave a blocking reference in place.
    none: >-
      They add a finalizer to the object, or only change `#leaveOrphans`.
  followUp:
    question: >-
      With your change, a ReplicaSet has the annotation, but its Pods don't. What's left after
      someone deletes its Deployment in the foreground?
    answer: >-
      The ReplicaSet and all its Pods, because their owner is still solid. Only the Deployment
      disappears.
