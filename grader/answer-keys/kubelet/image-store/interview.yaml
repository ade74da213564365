# Upstream: pkg/kubelet/images/image_manager.go (EnsureImageExists) and image_gc_manager.go
# (GarbageCollect), Kubernetes v1.32; OCI image-spec v1.1.0, layer.md
design:
  question: >-
    A whiteout hides files in lower layers, but never in its own layer. Why does the image format
    need that exception?
  answer: >-
    A layer records the result of a whole build step, not the order of its changes. A step that
    deletes a directory and fills it again produces one layer with both an opaque whiteout and the
    new files. The whiteout has to get rid of the old contents, since lower layers can't be edited.
    If it also hid its own layer, the new files would vanish with them.
  guide:
    full: >-
      Gives the case of one step that replaces a directory, whose new files would otherwise be
      hidden.
    partial: >-
      Says that the layer's own files would be hidden, but not why a layer would have both.
    none: >-
      Only explains what a whiteout is, or says that layers are immutable.
  followUp:
    question: >-
      The lowest layer has `/www/a` and `/www/b`, the middle one has an opaque whiteout in `/www`
      and the file `/www/c`, and the top one has `/www/a` again. What does the container see?
    answer: >-
      It sees `/www/c` and the top layer's `/www/a`. The whiteout hides both of the lowest layer's
      files, but nothing above them.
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
