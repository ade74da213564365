# Upstream: plugin/pkg/auth/authorizer/rbac/rbac.go (RuleAllows), Kubernetes v1.32;
# pkg/registry/rbac/validation/rule.go (VisitRulesFor), Kubernetes v1.32
design:
  question: >-
    Your code lets a RoleBinding grant a ClusterRole, but never lets a ClusterRoleBinding grant a
    Role. Even if the binding could name the Role's namespace, why would that be a bad idea?
  answer: >-
    The binding decides where rules apply, but whoever can edit the role decides what they are. A
    Role belongs to a namespace, so that namespace's administrators can change it. If it were bound
    across the cluster, they could add a rule for Secrets, and it would apply in every other team's
    namespace. The opposite direction is safe, because a RoleBinding confines a ClusterRole to one
    namespace.
  guide:
    full: >-
      They explain that someone who only controls one namespace could then change permissions
      everywhere.
    partial: >-
      They say that the Role's rules would apply everywhere, but not who could exploit that.
    none: >-
      They say that a ClusterRoleBinding has no namespace, or that the Role would still only apply
      in its own.
  followUp:
    question: >-
      A RoleBinding in `prod` refers to the Role `reader`, which only exists in `dev`. There's also
      a ClusterRole named `reader`. What does the binding grant in your code?
    answer: >-
      Nothing from this binding, because a Role is only looked up in the binding's own namespace.
      The user's other bindings still apply.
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
      With your actual code, Ann gets such a RoleBinding in every namespace that exists. What does
      she get from `kubectl get secrets --all-namespaces` now, and why?
    answer: >-
      A 403. The request still has no namespace, so only a ClusterRoleBinding can allow it.
change:
  question: >-
    Suppose roles could also have deny rules, which must always win. Your code takes some shortcuts
    that are only safe because rules can't deny. How would you change those?
  answer: >-
    `authorize` can no longer stop at the first rule that allows the request. It has to check every
    grant for a matching deny rule first, which can reuse `ruleAllows`. The trap is a binding whose
    role is missing. Today, skipping it can only take permissions away, but that role might have
    held a denial, so the request would now have to be rejected.
  guide:
    full: >-
      They check all grants for denials first, and see that skipping a missing role could now grant
      access.
    partial: >-
      They check all grants for denials first, but leave missing roles as they are.
    none: >-
      They make `ruleAllows` return false for a deny rule, or let the first matching rule decide.
  followUp:
    question: >-
      Ann may get and list Secrets, and a deny rule covers every verb on the Secret named `db`. If
      denials are matched by your `ruleAllows`, what does she get when she lists all Secrets?
    answer: >-
      All of them, including `db`. A list request has no name, so the deny rule doesn't match, and
      nothing filters the response.
