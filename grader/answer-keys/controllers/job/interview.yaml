# Upstream: pkg/controller/job/job_controller.go (syncJob, trackJobStatusAndRemoveFinalizers),
# Kubernetes v1.32
design:
  question: >-
    Counting a finished Pod takes three writes. Why can't the Job controller manage with two, adding
    one to the counter and removing the Pod's finalizer, in whichever order is safer?
  answer: >-
    Neither order is safe, because the writes go to different objects and the controller can crash
    between them. If it counts first, the next controller sees the finalizer and counts the Pod
    again. If it removes the finalizer first, the Pod may never be counted. The list of uids solves
    this because it's in the Job: one write both removes the uid and raises the counter.
  guide:
    full: >-
      Explains what a crash does in each order, and how the list of uids avoids both.
    partial: >-
      Explains only one order, or both orders but not why the list helps.
    none: >-
      Says that it's safer in a crash, or recites the three writes.
  followUp:
    question: >-
      A new controller finds a succeeded Pod that has no finalizer and isn't in either list. Should
      it add one to the counter?
    answer: >-
      No. A finished Pod is listed before it loses its finalizer, and only leaves the list by being
      counted, so it's already in the counter.
failure:
  question: >-
    Show me where your code checks for active Pods before it calls a Job complete. A Job has five
    workers sharing a queue of videos, and no `completions`. Without that check, what would its user
    see?
  answer: >-
    Look in `endOf` for the condition that `active` is zero. Without it, the first worker to find
    the queue empty and exit would end the Job, and `sync` would delete the four Pods that are still
    converting their last videos. The Job would report success, but those videos would be
    unfinished.
  guide:
    full: >-
      Finds the check, and explains that working Pods are deleted while the Job reports success.
    partial: >-
      Finds the check and says that the Job ends early, but not what happens to the work.
    none: >-
      Points only to `wantedPods`, or says that the Job would never finish.
  followUp:
    question: >-
      In your code as it is, one worker has succeeded, and then a second fails while three are still
      running. If the Job is well within its `backoffLimit`, is the failed worker replaced?
    answer: >-
      No. After the first success, `wantedPods` returns the number of active Pods, which is three.
change:
  question: >-
    A Pod that fails because its node was drained should no longer count toward `backoffLimit`.
    Assume that you can recognize such a Pod. Where and how would your code change?
  answer: >-
    `countPods` should leave such a Pod out of the `failed` list, so that it never reaches the
    counter that `endOf` checks. The trap is that `#record` only removes the finalizers of listed
    Pods. It must now release these Pods too, or they'd be stuck terminating and hold up the drain.
    Counting them separately is also sound, if that count survives a crash.
  guide:
    full: >-
      Keeps the Pod out of the failures that `endOf` sees, and still removes its finalizer.
    partial: >-
      Skips the Pod in `countPods`, but leaves its finalizer in place.
    none: >-
      Raises `backoffLimit`, or subtracts the drained Pods that happen to still exist.
  followUp:
    question: >-
      Suppose the controller removes a drained Pod's finalizer without listing it, and crashes
      before any other write. Once the Pod is gone, are the Job's `succeeded` and `failed` counters
      wrong?
    answer: >-
      No. That Pod was never meant to be counted, so there's nothing to lose.
