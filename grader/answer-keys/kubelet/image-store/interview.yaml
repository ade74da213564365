# Upstream: pkg/kubelet/images/image_manager.go (EnsureImageExists) and image_gc_manager.go
# (GarbageCollect), Kubernetes v1.32; OCI image-spec v1.1.0, layer.md
design:
  question: >-
    Image garbage collection removes the least recently used image, even if that frees no space at
    all. Why is that better than skipping such an image?
  answer: >-
    A layer is only deleted along with the last image that contains it. Two old images may share all
    their layers, so that neither frees anything by itself, but removing both does. If both were
    skipped, that space would never come back, and more recent images would go instead. The real
    kubelet couldn't tell anyway, because it knows nothing about layers.
  guide:
    full: >-
      They explain that removing it can let a later removal free the layers that the two images
      share.
    partial: >-
      They say that it frees nothing because its layers are shared, but not what removing it
      achieves.
    none: >-
      They say that it's simpler, or only that the oldest image is the least likely to be needed.
  followUp:
    question: >-
      Unused images `a` and `b` each have 1 GB of their own and share a 50 GB base. How much does
      removing both free, and how much if a third image that's in use has that base too?
    answer: >-
      It frees 52 GB, because the base is stored once. With the third image, the base stays, so it
      frees only 2 GB.
failure:
  question: >-
    Show me which name your `ensureImage` looks for among the node's images. Suppose that lookup
    used the name exactly as the Pod wrote it. With `shop:1` and `IfNotPresent`, when would a user
    notice, and what would they see?
  answer: >-
    Look for `fullName` being called before the lookup. The node stores full names, so `shop:1`
    would never be found, and every start would query the registry, as with `Always`. That usually
    goes unnoticed, because no layers are downloaded. But when the registry is down, a restarting
    container gets `ErrImagePull`, although its image is on the node. If the tag has moved, it
    switches builds.
  guide:
    full: >-
      They see that every start queries the registry, and that this shows when it's down or the tag
      has moved.
    partial: >-
      They see that the image is never found, but think that it's downloaded again on every start.
    none: >-
      They say that the container could never start, or that the node would store the image twice.
  followUp:
    question: >-
      With your actual code, a node has pulled two builds of `shop:1`, and the publisher moves the
      tag back to the first. When a container starts with `Always`, what's downloaded, and what
      happens to the second build?
    answer: >-
      No layers are downloaded. The second build loses the tag, but stays on the node under its
      digest.
change:
  question: >-
    A security scanner wants a list of every file that's stored in an image's layers but that the
    container can't see, such as a deleted password. How would you get that list from your
    `mergeLayers`?
  answer: >-
    While merging, record each lower file at the moment when a layer hides or replaces it.
    Remembering which layer each visible file came from works too. The trap is listing the paths
    that are missing from the result. That misses a password whose path a higher layer overwrites or
    adds again, and it lists the whiteouts as if they were files.
  guide:
    full: >-
      They track files by layer, so that a replaced file is listed along with those that whiteouts
      hide.
    partial: >-
      They list what whiteouts hide or what's missing from the result, but overlook replaced files.
    none: >-
      They list the whiteouts themselves, or think that a deleted file is gone from the image.
  followUp:
    question: >-
      The lowest layer has `/www/a` and `/www/b`. The middle one has `/www/c` and an opaque whiteout
      in `/www`, and the top one has `/www/a` again. What's on your list?
    answer: >-
      The lowest layer's `/www/a` and `/www/b`. A whiteout doesn't hide its own layer, so `/www/c`
      is visible.
