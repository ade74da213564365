# Upstream: apimachinery pkg/util/strategicpatch/patch.go (mergeMap, mergeSlice), Kubernetes v1.32
design:
  question: >-
    A strategic merge patch identifies a container by its name. Why is that better than its position
    in the list, or than sending the whole list?
  answer: >-
    A patch is applied to the latest version of the object, which someone else may have changed
    since you read it. If they inserted a container, a position would now point at the wrong one,
    and sending your whole list would remove theirs. A name means the same container wherever it is,
    so several clients can each change their own entry without knowing about the others.
  guide:
    full: >-
      They explain that others may have changed the list, and what then goes wrong with a position
      or a whole list.
    partial: >-
      They say that positions can shift or that other containers are kept, but don't bring in other
      writers.
    none: >-
      They say that names are easier to read, or only that the patch is smaller.
  followUp:
    question: >-
      Just before your patch for the image of `web` arrives, someone renames that container to
      `shop`. What does your patch do?
    answer: >-
      It adds a new container named `web`, with just that image, and leaves `shop` unchanged. No
      entry has that key, so it counts as a new one.
failure:
  question: >-
    Show me what your `mergeEntries` does when a patch entry matches an old one. Suppose it simply
    put the patch entry in its place. What would a user see after patching only the image of a
    Deployment's container?
  answer: >-
    Look for a recursive call to `strategicMergePatch` with the old entry, the patch entry and the
    schema. Without it, the container keeps only its name and the new image, and loses its
    environment variables, volume mounts, probes and limits. That's still a valid container, so the
    patch succeeds. The Deployment then rolls out Pods that crash or run without their
    configuration.
  guide:
    full: >-
      They find the recursive merge, and explain that the container loses its other fields and
      broken Pods are rolled out.
    partial: >-
      They find it and say that fields are lost, but not what happens to the running application.
    none: >-
      They can't find it, or say that the other containers would disappear.
  followUp:
    question: >-
      A container has the environment variables A and B, and the arguments `x` and `y`. What does
      your actual code make of a strategic merge patch that lists only the variable C and the
      argument `z`?
    answer: >-
      The container gets the variables A, B and C, but only the argument `z`. The schema merges
      variables by name, and replaces arguments as a whole.
change:
  question: >-
    A DNS Service has port 53 twice, for TCP and for UDP, so `port` alone is a poor merge key.
    Suppose a merge key could be several fields, here `port` and `protocol`. What would you change?
  answer: >-
    `mergeFields` passes the list of key fields to `mergeEntries`, where two entries match only if
    all of those fields are equal. The trap is that entries are matched in two places: when merging,
    and for `$patch: delete`. Both need the new comparison, or deleting the UDP port would remove
    the TCP port too. The provided code that orders the list would need it as well.
  guide:
    full: >-
      They compare all key fields, and apply that to both merging and deleting.
    partial: >-
      They compare all key fields when merging, but overlook deletions.
    none: >-
      They change the key to `protocol`, or can't find where entries are matched.
  followUp:
    question: >-
      Before your change, with TCP listed first, a patch has one entry with port 53, protocol UDP
      and a new `targetPort`. What does your `mergeEntries` return?
    answer: >-
      Two UDP entries. It merges the patch into the first entry with port 53, which overwrites TCP,
      and leaves the real UDP entry unchanged.
