# Upstream: pkg/kubelet/images/image_manager.go (EnsureImageExists) and image_gc_manager.go
# (GarbageCollect), Kubernetes v1.32; OCI image-spec v1.1.0, layer.md
design:
  question: >-
    When a build step deletes a file, the image gets a whiteout in a new layer. Why not just remove
    the file from the layer that contains it?
  answer: >-
    A layer is identified by a hash of its content, and many images can share one copy. Editing it
    in place would take the file away from all of them, and the layer would no longer match its
    digest. An edited copy would be a different layer, which every node would have to download and
    store. A whiteout hides the file for this image alone.
  guide:
    full: >-
      Explains that layers are shared and identified by content, so a change would break other
      images or end the sharing.
    partial: >-
      Says that layers are immutable, but not why they have to be.
    none: >-
      Describes how a whiteout works, or says that it saves disk space by deleting the file.
  followUp:
    question: >-
      One image adds a 500 MB archive in one build step and deletes it in the next, while another
      does both in a single step. How do their downloads compare, and why?
    answer: >-
      The first is about 500 MB larger, because it still ships the archive in a lower layer. The
      second one's layer only holds what's left after the step.
failure:
  question: >-
    Show me where your code takes a tag away from the old image after a pull. Suppose it didn't, and
    a node had just pulled a fixed build of `shop:1`. What could a user see on that node?
  answer: >-
    Look in `ensureImage` or a helper for the pulled name being removed from every other image.
    Without that, two images would both be called `shop:1`, and the lookup could find the old one. A
    later container with `IfNotPresent` would then run the build with the bug, without contacting
    the registry, although the node has already pulled the fix.
  guide:
    full: >-
      Finds the code, and explains that a later lookup without a pull could start the old build.
    partial: >-
      Finds the code and says that the name appears twice, but not which containers are affected.
    none: >-
      Says that running containers would switch builds, or that the old image has to be deleted.
  followUp:
    question: >-
      The publisher moves `shop:1` back to the old build, which is still on the node. When a
      container starts with `Always`, what does your actual code download, and what happens to the
      newer image?
    answer: >-
      No layers are downloaded. The newer image loses the tag but stays on the node under its
      digest.
change:
  question: >-
    Images that nobody has used for a week should now be removed even when the disk has plenty of
    room. Where and how would your code change?
  answer: >-
    `imagesToRemove` needs the current time. Before it checks the high threshold, it removes the
    images whose `lastUsed` is over a week ago, and then measures the disk without them. The trap is
    that `lastUsed` only changes when a container starts. An image whose container has been running
    for a month looks old, so this new pass must also skip images that are in use.
  guide:
    full: >-
      Removes old images ahead of the threshold check, and sees that an image in use can have an old
      `lastUsed`.
    partial: >-
      Adds the age check, but behind the threshold check or without protecting images in use.
    none: >-
      Lowers the thresholds, or can't say where the decision is made.
  followUp:
    question: >-
      A 100 GB disk holds 95 GB, and the only expired image is 30 GB, of which 26 are shared with an
      image in use. With thresholds of 85% and 80%, what happens after you remove it?
    answer: >-
      The disk still holds 91 GB, so other unused images go too, oldest first, until it's down to
      80.
