# Upstream: apimachinery pkg/labels/selector.go (Parse, Requirement.Matches), Kubernetes v1.32;
# apimachinery pkg/apis/meta/v1/helpers.go (LabelSelectorAsSelector), Kubernetes v1.32
design:
  question: >-
    An empty selector matches every object, but a missing selector matches none. Why does Kubernetes
    treat the two so differently?
  answer: >-
    Each requirement narrows the selection, so with no requirements, nothing is ruled out. That's
    useful, for example for a policy that covers every Pod in a namespace, and the author has to
    write it explicitly. A missing selector may just be a forgotten field. If that meant everything,
    one omission could make a controller change or delete objects that it was never meant to touch.
  guide:
    full: >-
      They explain both sides: no requirements rule nothing out, and a forgotten field must not
      select everything.
    partial: >-
      They explain only one of the two sides.
    none: >-
      They repeat the rule, or say that one is `undefined` and the other is `{}`.
  followUp:
    question: >-
      A bug in a template produces a selector that has `matchLabels`, but with no entries in it.
      Which objects does it match?
    answer: >-
      All of them, including objects with no labels. The selector exists, and it has no requirement
      to fail.
failure:
  question: >-
    Show me where your parser rejects a key that's followed by something other than an operator.
    Suppose it kept the key and skipped the rest. What would `kubectl delete pods -l 'tier test'`
    do?
  answer: >-
    Look for `readRequirement` refusing anything after the key except an operator, a comma or the
    end. Without that, the typo is read as just `tier`, which means that the label exists with any
    value. Instead of getting a parse error, the user deletes every Pod in the namespace that has a
    `tier` label, including the live ones.
  guide:
    full: >-
      They find the rejection, and see that the selector becomes an existence test that deletes the
      Pods of every tier.
    partial: >-
      They find the rejection and say that the wrong Pods are deleted, but not which ones.
    none: >-
      They can't find it, or say that nothing would match.
  followUp:
    question: >-
      With your actual code, a script runs `kubectl delete pods -l "tier!=$KEEP"`, and the variable
      is empty. What happens?
    answer: >-
      `tier!=` is valid and compares with the empty value. It deletes every Pod in the namespace,
      with or without the label, except those whose `tier` is empty.
change:
  question: >-
    Suppose selectors should also support `size>=5`, and the provided code already accepts `>=` as
    one token. What would you change in your code?
  answer: >-
    `readRequirement` maps the new symbol to a new operator with one value, just as it does for `>`.
    `matches` gets a case that compares both sides as integers, using `integerOf`. The trap is
    defining it as the opposite of `<`, the way `!=` is the opposite of `=`. That would also match
    objects whose label is missing or isn't an integer.
  guide:
    full: >-
      They change both parsing and matching, compare integers, and make sure that a missing label
      doesn't match.
    partial: >-
      They change both places, but negate `<`, compare strings, or can't say what a missing label
      does.
    none: >-
      They change only the parser, or can't find where operators are handled.
  followUp:
    question: >-
      Could a user get the same result today, without your change, from `size>5,size=5`?
    answer: >-
      No, that matches nothing, because a comma means that both requirements must hold. `size>4`
      would do it.
