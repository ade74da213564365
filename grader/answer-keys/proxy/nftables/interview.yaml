# Upstream: pkg/proxy/nftables/proxier.go (setupNFTables, syncProxyRules), Kubernetes v1.32
design:
  question: >-
    In both iptables and nftables mode, kube-proxy skips the chains of Services that haven't
    changed. So with 10,000 Services, why does one new Pod cost thousands of lines in iptables mode,
    but only a few operations with nftables?
  answer: >-
    In iptables mode, each Service's address is built into its own rule in one shared chain.
    kube-proxy replaces a chain as a whole, and it sends that chain on every sync. With nftables,
    the shared chain has a fixed rule that looks the address up in a map. Map elements can be added
    and deleted one at a time, so the other Services never have to be sent.
  guide:
    full: >-
      They contrast a shared chain that's resent whole with map elements that change individually.
    partial: They mention the map, but only explain why lookups are faster.
    none: They say that nftables is newer, or that iptables has no partial sync.
  followUp:
    question: >-
      Now the cluster has a single Service with 1,000 endpoints, and it gains one more. How many of
      its endpoints appear in your update, and why?
    answer: >-
      All 1,001 do. The endpoints are part of the Service's `dnat` rule, which has to be replaced as
      a whole.
failure:
  question: >-
    An external IP moves between two Services that both have endpoints. Show me what makes your
    `partialSync` delete the old element before it adds the new one. In the opposite order, what
    would happen to an unrelated new Pod in the same sync?
  answer: >-
    Look for all deletions coming before all additions, or for code that handles each destination's
    deletion and addition together. Otherwise, the addition fails, because the key still leads to
    the old Service's chain. The kernel then rejects the whole transaction. The external IP keeps
    going to the old Service, and the unrelated Pod gets no traffic from this node until a sync
    succeeds.
  guide:
    full: They show the ordering, and explain that one conflict discards every change in the sync.
    partial: >-
      They show the ordering and the conflict, but think that only the external IP is affected.
    none: They say that the new element overwrites the old one, or only that a test fails.
  followUp:
    question: >-
      Suppose the old Service has no endpoints. What happens if you swap just those two operations,
      and add the address's new element before you delete its old one?
    answer: >-
      It works. The old element is in the map that rejects connections and the new one isn't, so
      they don't conflict.
change:
  question: >-
    Give each endpoint a positive integer weight, so that a Pod with weight 3 gets three times as
    many connections as one with weight 1. Weights can change at any time. What would you change in
    your code?
  answer: >-
    In `balancingRules`, set `mod` to the sum of the weights, and give each endpoint as many entries
    in `to` as its weight. It's still one rule, and the verdict maps stay the same. The trap is in
    `partialSync`: its check for a changed port must include the weights. Otherwise, an update that
    only changes a weight produces no operations, and the old split stays.
  guide:
    full: They repeat entries and adjust `mod`, and check that `partialSync` notices a new weight.
    partial: They get the balancing right, but don't consider how a change is detected.
    none: They only raise `mod`, or can't say where an endpoint is picked.
  followUp:
    question: >-
      For weights 3 and 1, someone sets `mod` to 4 but leaves `to` with just the entries 0 and 1.
      Where do the connections go?
    answer: >-
      Each Pod gets a quarter of the attempts. The other half find no entry, so they keep the
      Service's address and reach no Pod.
