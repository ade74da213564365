# Upstream: apimachinery pkg/labels/selector.go (Parse, Requirement.Matches), Kubernetes v1.32;
# apimachinery pkg/apis/meta/v1/helpers.go (LabelSelectorAsSelector), Kubernetes v1.32
design:
  question: >-
    In your code, `tier!=test` matches a Pod with no `tier` label, which surprises many users. Why
    is that the more useful definition, given what else a selector can say?
  answer: >-
    It makes `!=` the exact opposite of `=`, so the two selectors cover every Pod between them.
    Anyone who wants the stricter meaning can add a requirement, as in `tier,tier!=test`. The
    reverse wouldn't work. If `!=` required the label, "everything except the test Pods" would mean
    "another tier or no tier", and a selector has no "or" between requirements.
  guide:
    full: >-
      They show that adding `tier` gives the strict meaning, while the loose one would need an "or"
      that selectors lack.
    partial: >-
      They only say that `!=` should be the opposite of `=`.
    none: >-
      They repeat the rule, or say that `undefined` isn't equal to `test`.
  followUp:
    question: >-
      One script handles the Pods that match `size>5`, and another those that match `size<6`. Which
      Pods does neither of them handle?
    answer: >-
      Those with no `size` label, and those whose `size` isn't an integer. Unlike `=` and `!=`,
      these two aren't opposites.
failure:
  question: >-
    Show me how your code tells a missing label from an empty one. Suppose it read every missing
    label as the empty string. Give me a selector that would then make `kubectl delete pods` delete
    the wrong Pods.
  answer: >-
    Look for a lookup that returns `undefined` for a missing label, or a separate `Object.hasOwn`
    check. Without it, every Pod seems to have every label, with an empty value. A selector such as
    `canary=`, or just `canary`, would then match all the Pods that don't have that label. Someone
    who meant to remove a few marked Pods would delete the rest of the namespace too.
  guide:
    full: >-
      They find the distinction, and give a selector that would really match more Pods, saying which
      ones.
    partial: >-
      They find the distinction, but can't give a selector whose result would change.
    none: >-
      They can't find it, or pick a selector such as `tier!=test`, whose result stays the same.
  followUp:
    question: >-
      With your actual code, a script runs `kubectl delete pods -l "tier!=$KEEP"`, and the variable
      is empty. What happens?
    answer: >-
      `tier!=` is valid and compares with the empty value. It deletes every Pod in the namespace,
      with or without the label, except those whose `tier` is empty.
change:
  question: >-
    A tool needs the reverse of your `fromLabelSelector`: it takes the requirements parsed from a
    `-l` string, and returns a selector object for a manifest. Which requirements need special care,
    and what would you do with them?
  answer: >-
    The object form has only four operators. `=` and `==` can become `In` with one value, and `!=`
    becomes `NotIn`, which also matches a missing label. `gt` and `lt` have no equivalent, so the
    conversion must fail. The trap is skipping them: every requirement that's dropped widens the
    selector, and with none left, it matches every object.
  guide:
    full: >-
      They turn `!=` into `NotIn`, and reject `gt` and `lt` because dropping them would select more
      objects.
    partial: >-
      They notice the operators that the object form lacks, but skip them or can't convert `!=`.
    none: >-
      They reverse their table of operators, and assume that every requirement has an equivalent.
  followUp:
    question: >-
      Suppose the conversion writes each `=` requirement into `matchLabels`, in order. What does
      `app=web,app=db` select before and after it's converted?
    answer: >-
      Before, it selects nothing, because both requirements must hold. Afterward, it selects the
      `db` Pods, because the second entry overwrites the first.
