# Upstream: pkg/scheduler/schedule_one.go (schedulingCycle, bindingCycle) and
# pkg/scheduler/backend/queue/scheduling_queue.go (PriorityQueue), Kubernetes v1.32
design:
  question: >-
    When a Pod fits nowhere, why does the scheduler remember which plugins rejected it, instead of
    simply retrying every few seconds?
  answer: >-
    Until something relevant changes, a retry gives the same result. The scheduler tries one Pod at
    a time, so thousands of hopeless retries would delay Pods that do fit. Each plugin declares
    which cluster events could change its decision. The names therefore tell the queue which events
    should wake this Pod, and which ones it can ignore.
  guide:
    full: >-
      They link the names to the events that wake the Pod, and say that useless retries delay
      others.
    partial: They say that it saves work, but not how the names decide when to retry.
    none: >-
      They say that the names are for the error message, or that those plugins are skipped next
      time.
  followUp:
    question: >-
      Every node is full and has a taint that the Pod doesn't tolerate, and the taint plugin runs
      first. Another Pod finishes, and later a taint is removed. Which of these wakes the rejected
      Pod, and why?
    answer: >-
      Only the removal of the taint. Filtering stopped at the taint plugin on every node, so that's
      the only plugin that was recorded.
failure:
  question: >-
    A Pod is assumed in the cluster's last free slot, and then its binding fails with a temporary
    error. Show me where your code gives the slot back. What would an operator see if you requeued
    the Pod without doing that?
  answer: >-
    Look for the call to `#forget` where `bindOne` handles an `ApiError`. Without it, the scheduler
    cache still counts the Pod on that node, although the apiserver never stored the binding. On the
    retry, the Pod is blocked by its own reservation, and so is every other Pod. The operator sees
    Pods Pending for lack of room, while `kubectl describe node` shows a free slot.
  guide:
    full: >-
      They find `#forget`, and explain that Pods stay Pending because only the cache shows a full
      node.
    partial: They find `#forget` and say that the cache is wrong, but not what anyone would see.
    none: They say that the Pod runs anyway, that the node is overbooked, or only that a test fails.
  followUp:
    question: >-
      With your real code, the request times out with an `ApiError`, but the apiserver did store the
      binding. You've now forgotten a Pod that has a node, so what corrects that?
    answer: >-
      The watch does. It reports the Pod with its node, and `podChanged` puts it back in the cache
      and removes it from the queue.
change:
  question: >-
    In a cluster with 5,000 nodes, filtering all of them for every Pod is too slow. How would you
    change your code to stop once it has found 100 feasible nodes?
  answer: >-
    Break out of the loop in `filterNodes` at 100 feasible nodes, and score only those. Plugins
    still need the full list as their view of the cluster. The trap is always starting at the first
    node: the same nodes would fill up while later ones sit idle. Have the `Scheduler` remember
    where it stopped and continue from there, wrapping around, or start at a random node.
  guide:
    full: >-
      They stop at 100 feasible nodes, and vary the starting point so that every node gets a chance.
    partial: They stop at 100 feasible nodes, but always start from the same one.
    none: They only look at the first 100 nodes, or cut the list after filtering all of them.
  followUp:
    question: >-
      After your change, a Pod fits on just 3 of the 5,000 nodes. How many nodes do you filter, and
      is the Pod scheduled?
    answer: >-
      All 5,000 are filtered, because the search never reaches 100. The Pod then goes to the best of
      the three.
