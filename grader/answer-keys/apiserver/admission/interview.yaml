# Upstream: apiserver pkg/admission/chain.go, Kubernetes v1.32;
# apiserver pkg/admission/plugin/webhook/mutating/dispatcher.go, Kubernetes v1.32
design:
  question: >-
    A plugin fills in missing memory limits, and reinvocation lets it see containers that later
    plugins add. Why does Kubernetes still need a validating plugin to guarantee that every
    container has a limit?
  answer: >-
    Another plugin can add a container in the second round, after the limits plugin has had its last
    call. For example, a sidecar plugin may only act once a later plugin has added a label. There's
    no third round, and any fixed number of rounds would have the same gap. Validating plugins run
    after all mutation and can't change anything, so they see the object that gets stored.
  guide:
    full: >-
      They give a case that reinvocation doesn't fix, such as a plugin adding a container in the
      second round.
    partial: >-
      They say that only validation sees the final object, but have no case that reinvocation
      wouldn't fix.
    none: >-
      They only say that one phase changes objects and the other checks them.
  followUp:
    question: >-
      The limits plugin uses `Ignore` and doesn't respond in the first round, and the next plugin
      adds a sidecar. If the limits plugin recovers right away, which containers get limits from
      your code?
    answer: >-
      All of them. An ignored failure still counts as a call, and the object has changed since, so
      the plugin is reinvoked.
failure:
  question: >-
    Show me which version of the object your `changeObject` passes to `handles`. Suppose it always
    passed the one that the client sent. Give me two plugins for which that would go wrong, and tell
    me what the user would get.
  answer: >-
    Look for `handles` getting the same updated request as `change`. Say the first plugin adds the
    label `mesh=on`, and the second adds a sidecar to Pods with that label. Given the original
    object, the second plugin would never match. The Pod would be stored with the label but no
    sidecar, and the user would get no error, because a skipped plugin isn't a failure.
  guide:
    full: >-
      They show the updated request, and give a case where one plugin's change decides whether
      another is called.
    partial: >-
      They show the updated request and say that it could be stale, but have no working example.
    none: >-
      They confuse `handles` with `change`, and say that earlier changes would be lost.
  followUp:
    question: >-
      In your actual code, a sidecar plugin that only handles labeled Pods runs first, and the
      plugin that adds the label runs second. If both ask for reinvocation, how often is each
      called?
    answer: >-
      The sidecar plugin is never called, and the other one once. Only plugins that were called in
      the first round can be reinvoked.
change:
  question: >-
    Suppose reinvocation should go on until the plugins agree, and the request should be rejected if
    they still don't after five rounds. How would your code tell that they agree?
  answer: >-
    Repeat the second pass, still remembering the object as each plugin last returned it. They agree
    once a whole round has no plugin to call, or no single call changes anything. The trap is
    comparing the object before and after a round. If one plugin sets a label to `small` and the
    next sets it back to `large`, every round ends the same way, although they never agree.
  guide:
    full: >-
      They check each plugin's call or last result, and can say why comparing whole rounds isn't
      enough.
    partial: >-
      They repeat the pass until the object is the same at the end of two rounds.
    none: >-
      They always run five rounds, or can't say what their code remembers between calls.
  followUp:
    question: >-
      With today's code, the first plugin sets a label to `small` and the second sets it to `large`.
      If only the first asks for reinvocation, which value is stored?
    answer: >-
      It's `small`. The first plugin is called again because the object changed, and the second
      isn't.
