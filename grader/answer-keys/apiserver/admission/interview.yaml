# Upstream: apiserver pkg/admission/chain.go, Kubernetes v1.32;
# apiserver pkg/admission/plugin/webhook/mutating/dispatcher.go, Kubernetes v1.32
design:
  question: >-
    A mutating plugin can already add a memory limit to every container, and it can even ask to be
    called again. Why does Kubernetes still need a separate validating phase to guarantee that rule?
  answer: >-
    A mutating plugin can't be sure that it sees the final object, because another plugin may change
    it afterward, for example by adding a container. Reinvocation helps, but the same can happen in
    the second round, and the rounds have to stop somewhere. Validating plugins run after all
    mutation and can't change anything, so the object that they approve is the one that gets stored.
  guide:
    full: >-
      They explain that another plugin can still change the object after the last call, and that
      only validation sees the final one.
    partial: >-
      They say that validation runs last, but not why reinvocation isn't enough.
    none: >-
      They only say that one phase changes objects and the other checks them.
  followUp:
    question: >-
      One plugin fills in limits, a later one adds a container with no limit, and neither asks for
      reinvocation. If a validating plugin requires limits, what happens to a Pod that the user
      wrote correctly?
    answer: >-
      It's rejected, because the validating plugin sees the added container. Reinvoking the first
      plugin, or swapping the two, would fix that.
failure:
  question: >-
    Show me where your code tells a plugin that didn't respond from one that rejected the request.
    Suppose `Ignore` covered both. What would an operator see, whose webhook bans privileged Pods
    and uses `Ignore`?
  answer: >-
    Look for a `catch` that applies the failure policy only to a `NoAnswerError`, and rethrows
    everything else. A rejection is also a thrown error, so it would be swallowed too. The webhook
    would be healthy and would deny every privileged Pod, yet those Pods would be created and users
    would see no error. A setting meant for outages would turn the rule off permanently.
  guide:
    full: >-
      They find the check on the error's type, and explain that banned Pods get in even while the
      webhook is healthy.
    partial: >-
      They find the check and say that errors would be ignored, but don't see that a rejection is
      one of them.
    none: >-
      They can't find it, or only describe what happens while the webhook is down.
  followUp:
    question: >-
      With your actual code, someone creates a privileged Pod while that webhook is down. What
      happens to the Pod, then and after the webhook is back?
    answer: >-
      It's admitted, and it keeps running. Admission only looks at requests, and never goes back
      over stored objects.
change:
  question: >-
    Operators want to know who changed their Pods. Suppose `changeObject` also had to report each
    call in which a plugin really changed the object, with its round. How would you add that?
  answer: >-
    Wherever a plugin's `change` is called, in both rounds, compare the object that it received with
    the one that it returned, and record the plugin and round if they differ. The trap is the
    comparison: a plugin may return an equal copy, so it needs `deepEqual`, and comparing with the
    original request would blame later plugins for earlier changes. An ignored failure records
    nothing.
  guide:
    full: >-
      They compare each call's input and output by content, in both rounds.
    partial: >-
      They record at the right place, but compare by identity or with the original object, or forget
      the second round.
    none: >-
      They list every plugin that was called, or compare only once at the end.
  followUp:
    question: >-
      The plugin `limits` fills in missing limits, then `sidecar` adds a container without one,
      unless it's already there. If both ask for reinvocation, what do you report for a Pod that
      arrives with limits but no sidecar?
    answer: >-
      `sidecar` in the first round, and `limits` in the second. Both are called twice, but the other
      two calls change nothing.
