# Upstream: staging/src/k8s.io/api/networking/v1/types.go (NetworkPolicySpec, NetworkPolicyPeer),
# Kubernetes v1.32
design:
  question: >-
    Most firewalls have both allow and deny rules. Why does it make sense for NetworkPolicy rules to
    only allow traffic?
  answer: >-
    Policies are separate objects with no order, and several people may write ones that select the
    same Pod. With deny rules, two policies could contradict each other, and you'd need priorities
    to settle that. With only allow rules, the plugin just combines them, and any one match is
    enough. Blocking comes from isolation instead: an isolated Pod gets only what some rule allows.
  guide:
    full: They explain that independent policies can't conflict, so they need no order or priority.
    partial: They say that it's simpler or safer, without mentioning how several policies combine.
    none: They only say that policies are additive, or that the strictest policy wins.
  followUp:
    question: >-
      Rules only allow traffic, yet someone adds a policy and a working connection breaks. How can
      that happen?
    answer: >-
      It's the first policy to isolate one of the two Pods in that direction. Everything that it
      doesn't allow is then blocked.
failure:
  question: >-
    Show me which directions your code isolates when a policy has no `policyTypes`. Suppose it
    isolated both, and such a policy only allowed ingress to `db` from `web`. What would still work,
    and what would break?
  answer: >-
    Look in `isolates` for `Egress` depending on whether the policy has egress rules. With the bug,
    `db` would be isolated for egress, with no rule to allow any. Queries from `web` would still get
    their replies, because only new connections are checked. But every connection that `db` opens
    would be dropped, including DNS lookups, so backups or replication would fail while the shop
    looked healthy.
  guide:
    full: >-
      They find the default, and say that `web` still gets replies while connections that `db` opens
      fail.
    partial: >-
      They find the default and say that egress is blocked, but think that the replies to `web` are
      too.
    none: >-
      They say that nothing changes without egress rules, or that `web` can no longer connect.
  followUp:
    question: >-
      With your real code, that policy's rule has a `podSelector` for `web`, and someone adds a
      second peer with only `namespaceSelector: {}`. Which clients does the rule match now?
    answer: >-
      It matches every Pod in the cluster, whatever its labels, because one peer is enough. It still
      doesn't match addresses outside the cluster.
change:
  question: >-
    Teams want to try a policy out first. A policy marked `audit` must have no effect on traffic,
    but you should log every connection that enforcing it would newly block. How would you do that
    with your code?
  answer: >-
    Call `decide` twice. The real verdict leaves the audit policies out entirely, so that they
    neither isolate a Pod nor allow anything. The second call uses all the policies together, and
    you log the connection if only that call denies it. The trap is to judge an audit policy on its
    own. Policies add up, so that would log connections that another policy allows.
  guide:
    full: >-
      They leave audit policies out of the real verdict, and compare it with a verdict from all the
      policies together.
    partial: >-
      They judge the audit policy on its own, or let its rules allow real traffic.
    none: >-
      They turn every denial into a log line, or log each rule that doesn't match.
  followUp:
    question: >-
      An enforced policy lets only `web` reach `db`, and an audit policy lets only `backup` reach
      it. What happens to a connection from each, and what's logged?
    answer: >-
      The one from `web` is allowed, the one from `backup` is denied, and nothing is logged.
      Enforcing the audit policy would only allow more.
