# Upstream: apiserver pkg/endpoints/request/requestinfo.go (NewRequestInfo), Kubernetes v1.32;
# client-go restmapper/shortcut.go (expandResourceShortcut), Kubernetes v1.32
design:
  question: >-
    The short name `po` is in the apiserver's own table, yet only your `findPath` understands it.
    Why does the apiserver insist on `pods` in a URL, instead of accepting both?
  answer: >-
    `parseRequestInfo` takes the resource straight from the URL, without the table, and roles are
    compared with that word. If `po` worked too, one resource would have two names, and a role that
    allows `pods` wouldn't cover the same request spelled with `po`. Everything that checks or
    records requests would have to know every alias. Expanding it in the client leaves the server
    with one name.
  guide:
    full: >-
      They connect the word in the URL to roles, which would have to know every spelling.
    partial: >-
      They say that one name is simpler or that short names can clash, but not what depends on the
      name.
    none: >-
      They say that the apiserver doesn't know the short names, or that it's faster.
  followUp:
    question: >-
      A client sends a `GET` to the Pods collection, with a field selector for the name `web`. Which
      verb must its role allow, and which name does your code report?
    answer: >-
      The verb is `list`, because the path is a collection, even though only one Pod can match. The
      name is `web`, from the selector.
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
