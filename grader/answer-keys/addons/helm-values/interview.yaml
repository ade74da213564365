# Upstream: pkg/chart/common/util/coalesce.go (CoalesceValues), Helm v4.2;
# pkg/kube/client.go (update), pkg/kube/resource.go (isMatchingInfo), Helm v4.2
design:
  question: >-
    For each changed object, your `planUpgrade` returns the old version along with the new one. Helm
    can read the live object from the cluster, so why does it need the old version too?
  answer: >-
    A field that's in the live object but not in the new manifest has two possible histories. Either
    the chart used to set it and has dropped it, or someone else added it, such as a user or a
    controller. Only the old manifest tells them apart. Without it, Helm would have to either leave
    dropped settings in place forever, or wipe out everyone else's changes.
  guide:
    full: >-
      They explain that it separates fields that the chart dropped from fields that someone else
      added.
    partial: >-
      They mention a three-way merge or manual changes, but not which decision needs the old
      version.
    none: >-
      They say that it's for rollbacks, or for skipping objects that haven't changed.
  followUp:
    question: >-
      The old and new manifests both say `replicas: 1`, and someone has scaled the Deployment to 3
      by hand. Where does it go in your plan, and how many replicas does a three-way merge leave?
    answer: >-
      It goes in `changed`, even though the two versions are equal. The merge sets every field of
      the new manifest, so it's back to 1.
failure:
  question: >-
    Show me how your `planUpgrade` decides that two objects are the same. Suppose it compared the
    whole `apiVersion`. What would happen in the cluster when a new chart moves an autoscaler from
    `autoscaling/v1` to `autoscaling/v2`?
  answer: >-
    Look for a comparison of the group, kind, namespace and name, without the version. Both versions
    are views of one stored object, but the plan would list it as both created and deleted. Helm
    creates before it deletes, so either the create fails because the name is taken, or it goes
    through as an update and the delete then removes the autoscaler that the new chart wants.
  guide:
    full: >-
      They find the comparison, and explain that the create and the delete would hit the same live
      object.
    partial: >-
      They find it and say that the object is created and deleted, but treat those as two separate
      objects.
    none: >-
      They can't find it, or say that the cluster would end up with two autoscalers.
  followUp:
    question: >-
      With your actual code, the new chart instead keeps the version but renames a
      PersistentVolumeClaim from `data` to `db-data`. What's in the plan?
    answer: >-
      It creates `db-data` and deletes `data`, so the application starts over with an empty volume.
      The old claim is only spared if it was installed with the `keep` annotation.
change:
  question: >-
    Real charts can switch off a subchart. Suppose `db.enabled: false` should leave the subchart
    `db` out, whether the user, the parent chart or `db` itself sets it. Where would your code
    decide that?
  answer: >-
    In `chartValues`, where it goes through the subcharts. Compute the subchart's final values
    first, and if `enabled` is exactly `false` there, leave the subchart out and have its templates
    skipped. The trap is looking too early: the user's values alone miss both charts' defaults, and
    the parent's merged values miss the subchart's own. A missing `enabled` must leave the subchart
    on.
  guide:
    full: >-
      They check after all three layers are merged, and treat only an explicit `false` as off.
    partial: >-
      They check in the right function, but miss a layer or switch off a subchart that has no
      `enabled`.
    none: >-
      They only look at the user's values, or at the `--set` string.
  followUp:
    question: >-
      `db` is already installed, and the user upgrades with `--set db.enabled=false`. What does your
      `planUpgrade` do with the database's objects, and does it need to change?
    answer: >-
      It needs no change. They're only in the old manifest, so it deletes them, except for any with
      the `keep` annotation.
