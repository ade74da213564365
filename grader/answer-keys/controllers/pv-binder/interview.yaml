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
      Explains that one field on the volume makes ownership exclusive, which separate claims can't
      do.
    partial: >-
      Only says that it shows whether the volume is free, or that it protects old data.
    none: >-
      Says that the two must point to each other, without a reason.
  followUp:
    question: >-
      Two controllers read the same free volume, and each calls your `#bind` for a different claim.
      What happens to the slower one's claim?
    answer: >-
      It stays unbound and unchanged. The write to the volume is rejected as stale, so `#bind` never
      writes the claim.
failure:
  question: >-
    Show me what lets your code finish a binding after a crash between its two writes. Without that
    part, what would the user see after the controller restarts?
  answer: >-
    Look in `findVolume` for the search for a volume that's reserved for this claim, ahead of the
    free ones. After the crash, the volume points to the claim, so it's no longer free. Without that
    search, the claim would stay `Pending` and its Pod couldn't start, or it would take a second
    volume. Either way, the first would be tied up and unused.
  guide:
    full: >-
      Points to the search for a reserved volume, and explains that the claim would be stuck or take
      a second one.
    partial: >-
      Finds the search but not the consequence, or only explains the order of the writes.
    none: >-
      Says that `#bind` retries or rolls back, or that another claim would steal the volume.
  followUp:
    question: >-
      After that same crash, and before the restart, the user deletes the claim and recreates it
      with the same name. With the `Retain` policy, what does your code do with the volume?
    answer: >-
      It marks the volume `Released`. The `claimRef` has the old claim's uid, so the new claim
      doesn't get it.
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
      Removes the `claimRef` in `#settle` only after a successful wipe, and says why the order
      matters.
    partial: >-
      Wipes the disk and removes the `claimRef`, but has no reason for the order.
    none: >-
      Only sets the phase to `Available`, or deletes the volume.
  followUp:
    question: >-
      With your change, the controller crashes right after wiping the disk. What does the next
      controller do with the volume?
    answer: >-
      It wipes the disk again and then frees it, because the `claimRef` still names a deleted claim.
      Nobody could have used the disk in between.
