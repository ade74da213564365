# Upstream: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go (Filter, Score) and
# plugins/helper/normalize_score.go (DefaultNormalizeScore), Kubernetes v1.32
design:
  question: >-
    Why does the scheduler scale each node's sum of preference weights to a score from 0 to 100,
    instead of just using the sum?
  answer: >-
    The result is added to the scores of other plugins, such as the one that favors nodes with free
    resources. A Pod's author picks the weights, so a raw sum could be tiny or could drown out every
    other plugin. On a common scale, the weights only rank the Pod's preferences against each other,
    and the scheduler's configuration decides how much each plugin counts.
  guide:
    full: They say that it's combined with other plugins' scores, which a raw sum could outweigh.
    partial: They say that scores must be comparable, but not with what.
    none: They say that the best node has to get 100, or that it's easier to read.
  followUp:
    question: >-
      Three nodes have sums of 50, 40 and 10. The first one fills up and is filtered out, so what do
      the other two score for an identical Pod?
    answer: >-
      They score 100 and 25, up from 80 and 20, because the best remaining node sets the scale.
failure:
  question: >-
    Show me how your code evaluates `NotIn` on a node that lacks the label. Suppose a missing label
    failed every operator instead. What would happen to a Pod that requires `spot NotIn (true)`, if
    spot nodes have `spot=true` and the rest have no such label?
  answer: >-
    Look for a `NotIn` case that's true when the label is missing, either explicitly or because no
    value equals `undefined`. Without it, the spot nodes fail for having the value, and all the
    others fail for lacking the label. The Pod stays Pending in a cluster with plenty of room, and
    its event says that no node matched its affinity.
  guide:
    full: They find the case, and explain why both kinds of node fail and the Pod stays Pending.
    partial: They find the case or predict a Pending Pod, but not both.
    none: They say that the Pod lands on a spot node, or only that a test fails.
  followUp:
    question: >-
      Back to your real code. A new spot node gets its label a minute after it joins, so can the
      scheduler put this Pod there?
    answer: >-
      Yes, because the node matches during that minute. The scheduler doesn't move the Pod when the
      label arrives, either.
change:
  question: >-
    An administrator wants to configure one extra node selector, such as `pool In (batch)`, that
    every Pod must satisfy on top of its own requirements. How would you change your code?
  answer: >-
    In `filterNodeAffinity`, call `matchNodeSelector` on the administrator's selector too, and
    reject the node unless both checks pass. That must also happen for Pods with no affinity of
    their own. The trap is to append the new terms to the Pod's list: terms are alternatives, so
    that would allow more nodes instead of fewer. Upstream calls this feature `addedAffinity`.
  guide:
    full: They check the two selectors separately and require both, even for a Pod without affinity.
    partial: >-
      They add a check to the filter, but it's skipped for some Pods or they can't say how it
      combines.
    none: They append the terms to the Pod's terms, or change the score.
  followUp:
    question: >-
      The administrator's selector has two terms, and the Pod's has three. If you had to merge them
      into one equivalent selector, what would its terms be?
    answer: >-
      There would be six, one for each pair. Each holds all the expressions of one administrator's
      term and one of the Pod's.
