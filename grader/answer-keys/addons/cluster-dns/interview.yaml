# Upstream: plugin/kubernetes (kubernetes.go, reverse.go), CoreDNS v1.11.3;
# docs/specification.md, kubernetes/dns 1.26.0
design:
  question: >-
    A traditional name server reads its records from a file. Why does the cluster's name server work
    out each answer from cached Services and EndpointSlices instead?
  answer: >-
    Pods and Services change all the time, and those objects already say what every name should
    resolve to. A file would be a second copy that something has to rewrite and clean up, and one
    missed update would leave a wrong address in it. A watch keeps the cache current, so answers
    follow the cluster, and a query doesn't cost a request to the apiserver.
  guide:
    full: >-
      They say that the objects change constantly and already hold the answer, so a separate copy
      could go stale.
    partial: >-
      They say that Pods change often, but not what would go wrong with a file or what keeps the
      cache current.
    none: >-
      They only say that it's faster, or that the server asks the apiserver on every query.
  followUp:
    question: >-
      While the apiserver is down, one Pod of a headless Service crashes. What does the name server,
      which is still running, return for that Service?
    answer: >-
      The same addresses as before, including the crashed Pod's. The server still answers from its
      cache, but nothing updates the cache.
failure:
  question: >-
    Show me where your `answer` tells a name that doesn't exist from one that has no records of the
    requested type. Suppose both got `NXDOMAIN`. What would go wrong for a program that calls a
    healthy, IPv4-only Service?
  answer: >-
    Look for `NXDOMAIN` being decided before the records are filtered by type, so that an empty
    result is still `NOERROR`. Many programs ask for both the IPv4 and the IPv6 address. `NXDOMAIN`
    for the second says that the name doesn't exist at all, so a resolver may give up on it, or
    cache that. Some clients then fail with "unknown host", although a plain `A` query works.
  guide:
    full: >-
      They find the distinction, and explain that the IPv6 query can make a client treat the whole
      name as missing.
    partial: >-
      They find the distinction and say what the two statuses mean, but not why an IPv4 client would
      be affected.
    none: >-
      They can't find it, or say that it makes no difference because both answers are empty.
  followUp:
    question: >-
      Two Services have no ready Pods: one has an IPv4 cluster IP, and the other is headless. What
      does your actual code return for an `A` query for each?
    answer: >-
      The first still returns its cluster IP. The headless one gets `NXDOMAIN`, because its name has
      no records of any type.
change:
  question: >-
    Suppose you add reverse lookups for Services: a `PTR` query for `7.0.96.10.in-addr.arpa` should
    return the name of the Service whose cluster IP is 10.96.0.7. How would you change your code?
  answer: >-
    In `answer`, recognize the `in-addr.arpa` suffix and reverse the four numbers to get the
    address. The query names no namespace, so search the Services of all namespaces for that cluster
    IP, and return a new kind of record with `nameOf(service)`. The trap is the order: this has to
    come before the check that refuses names outside `cluster.local`, and it can't go through
    `#recordsOf`.
  guide:
    full: >-
      They handle the new suffix before the refusal, and search all namespaces' Services for the
      reversed address.
    partial: >-
      They describe the search, but miss that their code refuses the name first.
    none: >-
      They look the Service up by name, or add a case only to `#serviceRecords`.
  followUp:
    question: >-
      Now the address is that of `db-0`, a ready Pod behind the headless Service `db` in `shop`.
      Which objects would you have to search, and which name would you return?
    answer: >-
      The EndpointSlices, because a headless Service has no address of its own. The name is
      `db-0.db.shop.svc.cluster.local`.
