# Upstream: pkg/controller/volume/persistentvolume/pv_controller.go (bind, syncVolume), Kubernetes
# v1.32
design:
  question: >-
    A claim's `volumeName` already tells a Pod which disk to use. Why does Kubernetes also record
    the binding on the volume?
  answer: >-
    Claims are separate objects, so nothing would stop two of them from naming the same disk. The
    volume has room for only one `claimRef`, and the apiserver rejects a write based on a stale
    copy, so only one claim can win it. That record also outlives the claim, which keeps a disk with
    someone's old data from looking free.
  guide:
    full: >-
      They explain that one field on the volume makes ownership exclusive, which separate claims
      can't do.
    partial: >-
      They only say that it shows whether the volume is free, or that it protects old data.
    none: >-
      They say that the two must point to each other, without a reason.
  followUp:
    question: >-
      Two controllers read the same free volume, and each calls your `#bind` for a different claim.
      What happens to the slower one's claim?
    answer: >-
      It stays unbound and unchanged. The write to the volume is rejected as stale, so `#bind` never
      writes the claim.
failure:
  question: >-
    Show me where your `#bind` writes the volume. Suppose it skipped that write when a user had
    already reserved the volume for this claim by name. The Pod would still get its disk, so what
    would go wrong later?
  answer: >-
    Look for the `claimRef` being written with the claim's `uid`, even for a reserved volume. A
    reservation by name has no `uid`, so `#settle` would keep calling the volume `Available` while
    it's in use. When the claim was deleted, the volume would never be released or deleted. The next
    claim with that name would get it, along with the old data.
  guide:
    full: >-
      They see that the `uid` would be missing, so the volume is never reclaimed or a later claim
      gets the old data.
    partial: >-
      They see that the `uid` would be missing, but not what happens once the claim is deleted.
    none: >-
      They say that the write changes nothing, or that any other claim could take the volume.
  followUp:
    question: >-
      Your actual code crashes between its two writes. Before it restarts, the user deletes the
      claim and recreates it with the same name. With the `Retain` policy, what happens to the
      volume?
    answer: >-
      It becomes `Released`. The first write stored the old claim's `uid`, so the new claim doesn't
      get it.
change:
  question: >-
    Add a `Recycle` policy: once a volume's claim is deleted, the volume is wiped and offered to new
    claims. You have a function that wipes a disk. Where and how would your code change?
  answer: >-
    In `#settle`, add a case where the claim is gone: wipe the disk, and then update the volume to
    remove its `claimRef`. The trap is the order. As soon as the `claimRef` is gone, `findVolume`
    treats the volume as free, so a crash or a failed wipe after that would hand the old data to
    someone else. Setting the phase to `Available` alone frees nothing.
  guide:
    full: >-
      They remove the `claimRef` in `#settle` only after a successful wipe, and say why the order
      matters.
    partial: >-
      They wipe the disk and remove the `claimRef`, but have no reason for the order.
    none: >-
      They only set the phase to `Available`, or delete the volume.
  followUp:
    question: >-
      With your change, the controller crashes right after wiping the disk. What does the next
      controller do with the volume?
    answer: >-
      It wipes the disk again and then frees it, because the `claimRef` still names a deleted claim.
      Nobody could have used the disk in between.
