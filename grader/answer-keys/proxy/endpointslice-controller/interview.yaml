# Upstream: staging/src/k8s.io/endpointslice/reconciler.go (reconcileByPortMapping) and utils.go
# (podToEndpoint), Kubernetes v1.32
design:
  question: >-
    After a Service scales down, its slices may all be half empty. Why doesn't the controller repack
    the Pods into fewer, full slices?
  answer: >-
    Every slice that's written is sent, whole, to the kube-proxy on every node. Repacking would
    rewrite slices whose Pods haven't changed, and in a large cluster, each of those writes turns
    into thousands of messages. It wouldn't change where any traffic goes. A half-empty slice that's
    left alone costs almost nothing, so the controller minimizes writes rather than slices.
  guide:
    full: >-
      They say that each write goes out to every node, which costs more than the spare room does.
    partial: They say that it saves writes, but not why a write is expensive.
    none: They say that Pods have to stay in their slice, or that moving a Pod restarts it.
  followUp:
    question: >-
      Two slices have 90 and 60 Pods, and the limit is 100. In one sync, a Pod in the smaller slice
      turns unready and five new Pods appear. Where do they go?
    answer: >-
      They go into the smaller slice. It has to be written anyway, so the whole sync takes one
      write.
failure:
  question: >-
    Show me where `keepPods` gets the entry for a Pod that's already in a slice. Suppose it kept the
    slice's old entry. What would clients see after a full rollout of Pods that take ten seconds to
    become ready?
  answer: >-
    Look for the entry being taken from `endpoints`, not from the slice. A Pod is first listed as
    soon as it has an address, when it isn't ready yet. With the bug, that first entry would never
    change. The old Pods would still leave the slice once they were gone, so the Service would end
    up with no ready endpoint. Every connection would be refused, although all the Pods are healthy.
  guide:
    full: >-
      They find the code, and see that new Pods stay listed as unready, so the whole Service goes
      down.
    partial: >-
      They find the code and say that the conditions go stale, but only that bad Pods keep getting
      traffic.
    none: >-
      They say that the old Pods stay in the slice forever, or that the new ones are never listed.
  followUp:
    question: >-
      With your real code, a Service's only Pod is being deleted but still passes its readiness
      probe. Where do new connections go?
    answer: >-
      They still go to that Pod. It's listed as `serving` and `terminating`, and kube-proxy falls
      back to such endpoints when none is ready.
change:
  question: >-
    An operator lowers the limit from 100 Pods per slice to 50, and wants oversized slices to shrink
    on the next sync. How would you change your code?
  answer: >-
    Pass `max` to `keepPods`, and keep at most that many Pods in each slice. A trimmed slice differs
    from the stored one, so it goes into `update`. The Pods that were cut must end up in `newPods`,
    where `placePods` finds them a slice as usual. The trap is to mark them as placed before
    trimming, which drops healthy Pods from the Service for that sync.
  guide:
    full: >-
      They trim the slice, write it, and have the extra Pods placed like new ones in the same sync.
    partial: They trim the slice, but can't show how the extra Pods get into another one.
    none: They say that lowering `max` is enough, or rebuild every slice from scratch.
  followUp:
    question: >-
      There are two slices, with 80 and 15 Pods, and nothing changes but the limit. If the extra
      Pods are placed like new ones, which writes happen?
    answer: >-
      There are two updates, and nothing is created. The first slice shrinks to 50, and the other 30
      Pods all fit into the second, which grows to 45.
