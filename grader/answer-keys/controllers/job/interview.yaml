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
      They explain what a crash does in each order, and how the list of uids avoids both.
    partial: >-
      They explain only one order, or both orders but not why the list helps.
    none: >-
      They say that it's safer in a crash, or recite the three writes.
  followUp:
    question: >-
      A new controller finds a counter of 3 and three succeeded Pods: `a` is listed and has its
      finalizer, `b` is listed without it, and `c` is unlisted without it. Where does the counter
      end up?
    answer: >-
      At 5. Pods `a` and `b` are each counted once, and `c` is already among the 3.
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
      They find the check, and explain that working Pods are deleted while the Job reports success.
    partial: >-
      They find the check and say that the Job ends early, but not what happens to the work.
    none: >-
      They point only to `wantedPods`, or say that the Job would never finish.
  followUp:
    question: >-
      In your code as it is, one worker has succeeded, and then a second fails while three are still
      running. If the Job is well within its `backoffLimit`, how many Pods does it want now, and
      why?
    answer: >-
      Three, so the failed worker isn't replaced. A success means that the queue is empty, so a new
      worker would have nothing to do.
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
      They keep the Pod out of the failures that `endOf` sees, and still remove its finalizer.
    partial: >-
      They skip the Pod in `countPods`, but leave its finalizer in place.
    none: >-
      They raise `backoffLimit`, or subtract the drained Pods that happen to still exist.
  followUp:
    question: >-
      A node is drained just after one of its Pods has succeeded, before your controller has seen
      that. With your change, which writes does that Pod need, and in what order?
    answer: >-
      The usual three: list it as succeeded, remove its finalizer, and then count it. Releasing it
      early would lose the success, and the work would be repeated.
