# Upstream: pkg/proxy/iptables/proxier.go (syncProxyRules, writeServiceToEndpointRules) and
# pkg/proxy/topology.go (CategorizeEndpoints), Kubernetes v1.32
design:
  question: >-
    Users would like their Pods to see an external client's real address. Why can kube-proxy keep
    that address when `externalTrafficPolicy` is `Local`, but not when it's `Cluster`?
  answer: >-
    The reply has to pass back through the node that rewrote the destination, because only that
    node's conntrack can undo the change. With `Cluster`, the Pod may be on another node. Unless the
    source is rewritten too (SNAT), it replies straight to the client, which discards a reply from
    an address it never contacted. With `Local`, the Pod is on the same node, so replies pass
    through it anyway.
  guide:
    full: >-
      They say that this node must translate the reply, and that only `Local` ensures that without
      SNAT.
    partial: They say that replies must return through the node, but not what it does to them.
    none: They only say that `Cluster` masquerades, or that it hides addresses for security.
  followUp:
    question: >-
      A Pod on node 1 connects to the cluster IP, and the rules pick a Pod on node 3. Which source
      address does that Pod see, and why does the reply still work?
    answer: >-
      It sees the client Pod's own address. The reply is addressed to a Pod on node 1, so it passes
      through the node that did the DNAT anyway.
failure:
  question: >-
    Show me where your session affinity checks go among the random rules. Suppose each endpoint's
    check came just before that endpoint's own random rule. With three Pods and clients that keep
    reconnecting, what would users see over time?
  answer: >-
    Look in `balancingRules` for all the `--rcheck` rules coming before any random rule. Otherwise,
    a client of the second or third Pod meets the first Pod's random rule before its own check, and
    is taken a third of the time. It's then on the first Pod's list, which is checked first, so it
    stays there. Users would lose their sessions, and nearly all of them would end up on the first
    Pod.
  guide:
    full: >-
      They show the order, and see both that clients get moved and that they pile up on the first
      Pod.
    partial: >-
      They show the order and see that some clients get moved, but not where they end up.
    none: >-
      They say that the order makes no difference, or that affinity fails for every client alike.
  followUp:
    question: >-
      With your real code, a client has a connection open when the Service gains a fourth endpoint.
      What's the chance that the connection's next packet goes to the new Pod?
    answer: >-
      Zero. Only a connection's first packet goes through these rules, and conntrack sends the rest
      to the same Pod.
change:
  question: >-
    Add an internal traffic policy called `PreferLocal`. It uses a ready Pod on this node if there
    is one, and otherwise behaves like `Cluster`. What would you change?
  answer: >-
    In `clusterIPRules`, jump to the `SVL` chain if `usable.local` has a ready endpoint. Otherwise,
    take the `Cluster` path, so a node without a Pod never drops the packet. The choice is made
    while generating the rules, so balancing and DNAT don't change. The trap is testing only whether
    `usable.local` is empty: it may hold a terminating Pod while ready ones exist elsewhere.
  guide:
    full: They choose between `SVL` and `SVC` in `clusterIPRules`, based on a local Pod being ready.
    partial: They choose between the chains, but only test whether `usable.local` is empty.
    none: They reuse `Local` as it is, or can't say where the chain is chosen.
  followUp:
    question: >-
      The Service's only Pod is on another node, and it's terminating but still serving. What does
      `PreferLocal` do with a new connection?
    answer: >-
      It sends the connection to that Pod through `SVC`. With no ready Pod anywhere,
      `usable.cluster` falls back to the ones that are still serving.
