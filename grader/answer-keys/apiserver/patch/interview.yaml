# Upstream: apimachinery pkg/util/strategicpatch/patch.go (mergeMap, mergeSlice), Kubernetes v1.32
design:
  question: >-
    Your code can merge lists of plain strings, and does so for finalizers. Why does Kubernetes
    replace a container's arguments as a whole instead? Tell me what merging would do to a command
    line.
  answer: >-
    Merging treats a list of strings as a set: it keeps every old value and drops duplicates. That
    suits finalizers, where each controller adds its own name. An argument's meaning depends on its
    position, and repeats matter. Patching `--port 80` with `--port 90` would leave one `--port` and
    both numbers, so the old value would stay and the command line would be broken.
  guide:
    full: >-
      They show that merging keeps old values and drops repeats, and how that breaks a command line.
    partial: >-
      They say that order matters, but can't say what their merge would produce.
    none: >-
      They say that the schema says so, or that a list without a merge key can't be merged.
  followUp:
    question: >-
      An object has the finalizers `a` and `b`. To remove `a`, a controller sends a strategic merge
      patch that lists only `b`. What does your code return?
    answer: >-
      Both finalizers, because leaving a value out of a merged list doesn't remove it. A JSON merge
      patch with the same content would have worked.
failure:
  question: >-
    Show me where your `mergeEntries` passes the schema on when it merges two entries. Suppose it
    passed none. Which patches to a Deployment's container would still work, and which would do
    damage?
  answer: >-
    Look for the schema in the recursive call to `strategicMergePatch`. Without it, containers are
    still matched by name, and plain fields and objects still merge, so changing an image works. But
    the lists inside a container have no strategy anymore, so they're replaced. A patch that sets
    one environment variable would silently remove all the others, and the Deployment would roll out
    Pods without their configuration.
  guide:
    full: >-
      They find the call, and explain that only lists inside the container, such as its variables,
      lose their other entries.
    partial: >-
      They find the call and say that lists would be replaced, but can't say which ones.
    none: >-
      They say that the other containers would disappear, or that every patch would fail.
  followUp:
    question: >-
      With your actual code, someone renames the container `web` to `shop` just before a patch for
      the image of `web` arrives. What does the patch do?
    answer: >-
      It adds a new container named `web`, with just that image, and leaves `shop` unchanged. No
      entry has that key, so it counts as a new one.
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
