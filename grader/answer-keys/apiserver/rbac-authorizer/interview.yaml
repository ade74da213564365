# Upstream: plugin/pkg/auth/authorizer/rbac/rbac.go (RuleAllows), Kubernetes v1.32;
# pkg/registry/rbac/validation/rule.go (VisitRulesFor), Kubernetes v1.32
design:
  question: >-
    It would be handy to write "everything except Secrets" in a role. Why does RBAC have no deny
    rules?
  answer: >-
    With deny rules, two rules could disagree, and you'd have to know all of a user's rules and
    which one wins to predict a decision. Deleting a role by mistake could also give someone more
    access. When rules only allow, any one match settles the request, order doesn't matter, and a
    missing role can only take permissions away.
  guide:
    full: >-
      They explain that denials would need a way to settle conflicts, and that losing a rule could
      then grant access.
    partial: >-
      They give only one of those two reasons.
    none: >-
      They say that anything not allowed is denied anyway, or just that it's simpler.
  followUp:
    question: >-
      Bob's group may delete Pods in `dev`, and you also bind Bob to a Role there that only allows
      `get`. Can he delete Pods now, and can he after someone deletes that Role?
    answer: >-
      Yes, both times. The narrower Role takes nothing away, and a binding to a missing Role doesn't
      affect his other bindings.
failure:
  question: >-
    Show me how your code picks RoleBindings for a request that has no namespace. Suppose it used
    the RoleBindings of all namespaces in that case. What could Ann do, if a RoleBinding lets her
    list Secrets only in `dev`?
  answer: >-
    Look for `#grantsOf` using no RoleBindings when the namespace is empty. A list across all
    namespaces is a single request with no namespace, so Ann's binding in `dev` would allow it.
    Authorization only says yes or no, and never filters the response. `kubectl get secrets
    --all-namespaces` would hand her every Secret in the cluster, including other teams'
    credentials.
  guide:
    full: >-
      They find the case, and explain that a list across all namespaces would return everyone's
      Secrets.
    partial: >-
      They find the case and say that the binding would reach too far, but can't name a request that
      exploits it.
    none: >-
      They can't find it, or say that she'd still see only the Secrets in `dev`.
  followUp:
    question: >-
      With your actual code, Ann gets such a RoleBinding in every namespace that exists. Does
      `kubectl get secrets --all-namespaces` work now?
    answer: >-
      No. The request still has no namespace, so only a ClusterRoleBinding can allow it.
change:
  question: >-
    An auditor wants the reverse question answered: given a request, such as deleting Pods in `dev`,
    who is allowed to make it? How would you build that from your code?
  answer: >-
    Go through the same bindings as `#grantsOf`: all ClusterRoleBindings, and the RoleBindings in
    the request's namespace, but without filtering by user. Look up each binding's role, and if
    `ruleAllows` accepts any of its rules, collect all of the binding's subjects. The trap is trying
    `authorize` on every user. Kubernetes has no list of users or group members, so the result has
    to name groups as groups.
  guide:
    full: >-
      They start from both kinds of bindings, reuse `ruleAllows`, and collect the subjects of every
      binding that matches.
    partial: >-
      They start from the bindings, but leave out one kind or stop at the first match.
    none: >-
      They call `authorize` for every user, or look for the users in the roles.
  followUp:
    question: >-
      A RoleBinding in `dev` grants the all-powerful ClusterRole `cluster-admin` to Ann. Is she in
      your result for deleting Pods in `dev`, and in the one for deleting Nodes?
    answer: >-
      Only in the first. The binding determines where the rules apply, and Nodes aren't in any
      namespace.
