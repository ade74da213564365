# Upstream: pkg/controller/statefulset/stateful_set_control.go (updateStatefulSet, processReplica),
# Kubernetes v1.32
design:
  question: >-
    The ReplicaSet controller has to remember its requests, or a stale cache would make it create
    extra Pods. The StatefulSet controller's cache is just as stale. Why is it safe without that
    memory?
  answer: >-
    Its Pods have fixed names, and the apiserver never stores two Pods with the same name in a
    namespace. If the cache doesn't show `db-1` yet and the controller creates it again, the request
    is rejected. A ReplicaSet's Pods get random names, so every repeated request would succeed. A
    terminating Pod keeps its name too, which holds off its replacement until it's gone.
  guide:
    full: >-
      They explain that the name is fixed, so the apiserver rejects a repeated create.
    partial: >-
      They mention fixed names or ordinals, but not that the apiserver is what stops the duplicate.
    none: >-
      They say that it's safe because it creates one Pod at a time, or because it checks the cache
      first.
  followUp:
    question: >-
      The node of `db-1` is cut off but still running, and an administrator force-deletes that Pod
      from the apiserver. What does the controller do, and what's the risk?
    answer: >-
      The name is free again, so it creates a new `db-1`. The old one may still be running, and both
      could write to the same data.
failure:
  question: >-
    Show me where `fillOrdinals` handles a Pod that isn't ready. Suppose it returned `undefined`
    there, and someone scaled a database from five Pods to three while `db-0` was down. What would
    they see?
  answer: >-
    Look for an empty plan being returned when an ordinal needs `wait` and the set isn't parallel.
    With `undefined`, `planPods` would move on to `removeSurplus`, which would delete `db-4` and
    then `db-3` while `db-0` was still down. The database would be left with two working copies
    instead of four, and could lose its majority. The empty plan postpones that until `db-0`
    recovers.
  guide:
    full: >-
      They find the empty plan, and explain that healthy Pods would be deleted while another is
      down.
    partial: >-
      They know that `undefined` lets the next function run, but not what that does to the database.
    none: >-
      They say that both results mean doing nothing, or that `db-0` would be deleted.
  followUp:
    question: >-
      With the default ordering, an update to a mistyped image leaves `db-2` unready. What does your
      code do when the user corrects the template?
    answer: >-
      Nothing. `fillOrdinals` keeps waiting for the broken `db-2`, so `replaceOld` isn't reached
      until someone deletes that Pod.
change:
  question: >-
    Updating a large `Parallel` StatefulSet one Pod at a time is too slow. Add `maxUnavailable`, so
    that an update may have up to that many Pods down at once. Where and how would your code change?
  answer: >-
    In `replaceOld`, count the wanted ordinals whose Pod is unavailable or terminating, and subtract
    that from the limit. Then delete up to that many old Pods, highest first and still respecting
    the partition, instead of stopping at the first. The trap is deleting the full number on every
    sync. Pods that are still down from earlier syncs have to count, or the whole set goes down.
  guide:
    full: >-
      They change `replaceOld`, and subtract the Pods that are already down, including terminating
      ones.
    partial: >-
      They delete several old Pods at once, but don't account for all those that are already down.
    none: >-
      They say that `Parallel` already does this, or change `removeSurplus`.
  followUp:
    question: >-
      Of five Pods, `db-4` is new and not ready, `db-3` is terminating, and the rest are old and
      available. With a limit of three and no partition, what do you delete?
    answer: >-
      Only `db-2`, because two Pods are already down.
