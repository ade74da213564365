# Upstream: apiserver pkg/endpoints/request/requestinfo.go (NewRequestInfo), Kubernetes v1.32;
# client-go restmapper/shortcut.go (expandResourceShortcut), Kubernetes v1.32
design:
  question: >-
    Every request already has an HTTP method. Why does the apiserver translate it into a Kubernetes
    verb, instead of letting roles allow methods such as `GET` and `DELETE`?
  answer: >-
    One method covers actions with very different reach. A `GET` can read one Secret whose name you
    know, list all of them, or stream every future change, and a `DELETE` can remove one object or a
    whole collection. Separate verbs let a role allow the narrow action without the broad one. The
    apiserver works out the verb once, so authorizers don't have to parse URLs.
  guide:
    full: >-
      They say that one method covers several actions, and give a case where a role should allow one
      but not another.
    partial: >-
      They say that `GET` can be get, list or watch, but not why a role should tell them apart.
    none: >-
      They say that verbs are easier to read, or recite which method becomes which verb.
  followUp:
    question: >-
      Ann's role allows only `get` on Pods, and she sends a `GET` to the Pods collection with a
      field selector for the name `web`. It can only return one Pod, so is it allowed?
    answer: >-
      No. The selector gives the request the name `web`, but the path is a collection, so the verb
      is still `list`.
failure:
  question: >-
    Show me where your code finds the subresource in a path. Suppose the authorizer always got an
    empty subresource from it. How would that change what people's roles let them do?
  answer: >-
    Look for `readNames` taking the part of the path after the resource and the object's name.
    Without it, a request for part of an object is authorized as a request for the object itself.
    Anyone who can get Pods would be allowed to read their logs, and anyone who can create Pods to
    open a shell in one. A role that only allows `deployments/scale` would stop working, with a 403.
  guide:
    full: >-
      They find the place, and give a concrete permission that's wrongly gained or lost, such as
      logs or scaling.
    partial: >-
      They find the place and say that the request looks like one for the parent, but give no effect
      on a role.
    none: >-
      They can't find it, or only say that a field would be empty.
  followUp:
    question: >-
      With your actual code, what are the namespace, resource, name and subresource of
      `/api/v1/namespaces/status/pods/log`?
    answer: >-
      The namespace is `status`, the resource is `pods` and the name is `log`. There's no
      subresource, because a word's position determines its meaning.
change:
  question: >-
    Two API groups can each have a resource with the same name, so `kubectl` also accepts words like
    `deployments.apps`. How would you support that in `findPath`?
  answer: >-
    Split the word into a resource and a group, keep only the lists of that group, and search them
    as before, full names first and then short names. A list's group is the part of its
    `groupVersion` before the slash. The trap is that groups such as `networking.k8s.io` contain
    dots themselves, so split only at the first dot. A word without a dot still searches every list.
  guide:
    full: >-
      They split at the first dot, and filter by the group part of `groupVersion` before matching
      the name.
    partial: >-
      They filter by group, but split at every dot or compare with the whole `groupVersion`.
    none: >-
      They drop the suffix, or build the path from the word without consulting the table.
  followUp:
    question: >-
      Both the core group, which is listed first, and `events.k8s.io/v1` have `events`. With no
      namespace or name, which paths do you return for `events` and for `events.events.k8s.io`?
    answer: >-
      `/api/v1/events` for the first, and `/apis/events.k8s.io/v1/events` for the second.
