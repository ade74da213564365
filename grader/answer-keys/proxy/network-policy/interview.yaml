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
    A database's policy allows ingress from Pods labeled `app=web`, with no namespace selector. Show
    me where your code decides which namespaces those Pods can be in. What could happen in a shared
    cluster without that check?
  answer: >-
    Look in `matchesPeer` for a comparison of the Pod's namespace with `policyNamespace` when
    there's no `namespaceSelector`. Without it, a Pod labeled `app=web` in any namespace would
    match. Teams choose their own labels, so anyone who can create a Pod anywhere could reach the
    database. Its owners wouldn't notice, because their own web servers would keep working.
  guide:
    full: They find the comparison, and see that another team could get in just by labeling a Pod.
    partial: >-
      They find the comparison and say that too many Pods match, but not who could exploit that.
    none: They point to the namespace check in `isolates`, or say that connections would be blocked.
  followUp:
    question: >-
      With your real code, someone adds a second peer to that rule, with only
      `namespaceSelector: {}`. Which clients does the rule match now?
    answer: >-
      It matches every Pod in the cluster, whatever its labels, because one peer is enough. It still
      doesn't match addresses outside the cluster.
change:
  question: >-
    An administrator wants cluster-wide deny rules, such as "no Pod may connect to this address
    range", that a team's own policies can't override. How would you add them to your code?
  answer: >-
    In `decide`, check the deny rules first, reusing `matchesPeer` and `matchesPort`, and deny the
    connection if one matches. If none does, carry on as before. The trap is to put them among the
    ordinary rules, where any allow is enough, or after the shortcut for Pods that no policy
    isolates. They must apply to those Pods too, without isolating them.
  guide:
    full: They check denials separately, ahead of any allow, even for Pods that no policy isolates.
    partial: They let a denial win, but only check it for isolated Pods.
    none: They add an ordinary policy with an `except` range, which another policy could override.
  followUp:
    question: >-
      The administrator also gets allow rules that override a team's policies, and one allows
      ingress to `db` from `monitor`. If `monitor` is isolated for egress and has no egress rules,
      what does `decide` return?
    answer: >-
      A denial for `Egress`. The new rule only settles the ingress check at `db`, and the connection
      still has to get out of `monitor`.
