# Upstream: plugin/kubernetes/kubernetes.go (findServices), CoreDNS v1.11.3; resolv.conf(5);
# docs/specification.md, kubernetes/dns 1.26.0
design:
  question: >-
    Your `namesToTry` makes a Pod send three useless queries before it tries `example.com`. Why does
    Kubernetes accept that, instead of trying any name with a dot unchanged first?
  answer: >-
    Short names inside the cluster have dots too, such as `web.shop` for a Service in another
    namespace, or `db-0.db` for one Pod. The resolver can't tell those from internet names. If it
    tried them unchanged first, each lookup would go to outside name servers, and if someone owned
    that domain, the Pod would connect to a stranger. Searching first makes the cluster's own names
    win.
  guide:
    full: >-
      They give a cluster name with a dot, and say what trying it outside first would cost or risk.
    partial: >-
      They say that cluster names should come first, but can't name one that has a dot and needs the
      search list.
    none: >-
      They repeat the rule about five dots, or say that a plain `web` would stop working.
  followUp:
    question: >-
      Someone creates the namespace `com`, with a Service named `example` in it. What does a Pod in
      `shop` get when it looks up `example.com`?
    answer: >-
      That Service's cluster IP, because the second name that it tries is
      `example.com.svc.cluster.local`. A trailing dot would have avoided that.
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
    When a headless Service has no ready Pods at all, its names should now fall back to the Pods
    that aren't ready. Where and how would your code change?
  answer: >-
    In `#endpointsOf`, collect the endpoints of all the Service's slices, and return the ready ones
    if there are any, and otherwise all of them. Address and `SRV` records both follow from that.
    The trap is deciding too narrowly, for each slice or after picking out one Pod's label. Unready
    Pods would then be returned while another Pod is ready.
  guide:
    full: >-
      They decide once for the whole Service, across all its slices and before filtering by label.
    partial: >-
      They add a fallback, but for each slice, for each label, or only for address records.
    none: >-
      They remove the readiness check, or can't say where it is.
  followUp:
    question: >-
      With your change, neither `db-0` nor `db-1` is ready, and then `db-0` becomes ready. What does
      a query for `db-1.db` return before and after?
    answer: >-
      First its address, and then `NXDOMAIN`, although `db-1` itself hasn't changed. One ready Pod
      ends the fallback for the whole Service.
