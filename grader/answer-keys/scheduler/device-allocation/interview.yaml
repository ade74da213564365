# Upstream: structured/internal/stable/allocator_stable.go (Allocate, allocateOne),
# dynamic-resource-allocation v0.34.3
design:
  question: >-
    With device plugins, the scheduler only counts GPUs, and the kubelet picks them later. Why does
    Dynamic Resource Allocation have the scheduler pick the actual devices?
  answer: >-
    A count can't tell you whether a node has the right devices, such as two large GPUs on the same
    NUMA node. By the time the kubelet found out that it doesn't, the Pod would already be bound
    there, and a kubelet can't send it to another node. Searching during scheduling lets the
    scheduler reject that node, try others, and reserve the set that it found.
  guide:
    full: >-
      They say that a count can't show a suitable set, and that after binding it's too late to
      switch.
    partial: They say that devices differ, but not why the kubelet can't sort that out.
    none: They say that it's faster, or only describe claims and slices.
  followUp:
    question: >-
      A node has two GPUs on each of two NUMA nodes, and running Pods hold one from each pair. What
      does the allocator do for a Pod that needs two on the same NUMA node?
    answer: >-
      It finds no allocation, so the node is rejected even though two GPUs are free. It never moves
      a device that another Pod holds.
failure:
  question: >-
    Show me how your code recovers when a device that it chose for one request is needed by a later
    request. Then give me an example where a user would notice if it couldn't.
  answer: >-
    Look in `allocate`, or its helper, for code that undoes or reassigns an earlier choice when a
    later request can't be met. Say a node has a large GPU and a small one, and a Pod asks for any
    GPU and then for a large one. If the first request keeps the large GPU, the Pod stays Pending,
    although the node has exactly what it needs.
  guide:
    full: They show where a choice is undone, and give a case where a Pod that fits stays Pending.
    partial: They show the backtracking or give a valid example, but not both.
    none: They only say that it's recursive, or that a device would be allocated twice.
  followUp:
    question: >-
      Now one request wants any 8 of a node's 12 free GPUs, and the next wants any 5. What keeps
      your code from trying hundreds of sets for the first request?
    answer: >-
      Usually, it adds up the counts before it searches, and 13 devices can't come from 12. A
      matching algorithm, which never lists sets, is fine too.
change:
  question: >-
    Add a constraint called `distinctAttribute`, which requires the covered devices to all have
    different values, such as three network cards on three different NUMA nodes. What would you
    change?
  answer: >-
    In `meetsConstraint`, find the covered devices and their attributes as before, but require every
    value to be present and unique, for example with a set. The trap is to compare each value with
    only the first, which works for equality but accepts 0, 1, 1. The search can stay as it is,
    unless it has a shortcut that groups devices by equal values.
  guide:
    full: >-
      They check all pairs in `meetsConstraint`, and can say whether their search needs to change.
    partial: >-
      They pick the right function, but compare with only one device or just negate the old result.
    none: They use a selector, which sees only one device at a time.
  followUp:
    question: >-
      Now the constraint is that the devices span at least two NUMA nodes. What goes wrong if a
      search checks it after every choice, like the other constraints?
    answer: >-
      It never finds an allocation, because one device alone always fails it. The check has to wait
      until the set is complete.
