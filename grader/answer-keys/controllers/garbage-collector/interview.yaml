# Upstream: pkg/controller/garbagecollector/garbagecollector.go (attemptToDeleteItem) and
# graph_builder.go (processGraphChanges), Kubernetes v1.32
design:
  question: >-
    When you delete a Deployment, `kubectl` could look up its ReplicaSets and Pods and delete them
    too. Why does Kubernetes leave that to a controller that reads owner references?
  answer: >-
    Each object takes a separate request, so a client that's interrupted would leave Pods running
    with nobody to finish the job. Owner references are stored in the objects, so the garbage
    collector can see what's left to do at any time, even after its own crash. It also works for
    every client and every kind of object, including custom resources.
  guide:
    full: >-
      Explains that a cleanup can be interrupted, and that stored references let the controller
      finish it.
    partial: >-
      Only says that one controller works for all kinds of objects or all clients.
    none: >-
      Describes what cascading deletion does, or says that it's faster.
  followUp:
    question: >-
      A ReplicaSet is deleted in the background, but its controller has a stale cache and creates
      one more Pod afterward. What happens to that Pod?
    answer: >-
      The garbage collector deletes it. Every new object is checked, and this one's only owner is
      absent.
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
      Finds the code, and explains that the Pods go but their owners stay, because nothing rechecks
      them.
    partial: >-
      Finds the code and says that the deletion hangs, but not which objects remain or why.
    none: >-
      Says that the Pods would never be deleted, or can't find the code.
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
      Changes `#judge`, and removes the references so that a waiting owner isn't blocked.
    partial: >-
      Skips the deletion in `#judge`, but leaves a blocking reference in place.
    none: >-
      Adds a finalizer to the object, or only changes `#leaveOrphans`.
  followUp:
    question: >-
      With your change, a ReplicaSet has the annotation, but its Pods don't. What's left after
      someone deletes its Deployment in the foreground?
    answer: >-
      The ReplicaSet and all its Pods, because their owner is still solid. Only the Deployment
      disappears.
