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
    A database requires `disk In (ssd)`, but a templating mistake has added a second, empty term.
    Show me where your code handles that term. If it had no special case, what would the database's
    owner see?
  answer: >-
    Look in `matchNodeSelector`, or a helper it calls, for a test that a term has at least one
    expression or field. Without it, an empty term has nothing to fail, so it matches every node.
    One matching term is enough, so the SSD requirement would vanish. The database could start on a
    slow disk with no error or warning, and the scheduler would never move it.
  guide:
    full: >-
      They find the test, and explain that the empty term would let the Pod run on any node, SSD or
      not.
    partial: >-
      They find the test and say that the term would match, but not what that does to the SSD term.
    none: >-
      They say that the Pod would stay Pending or still need an SSD, or only that a test fails.
  followUp:
    question: >-
      With your real code, one Pod's required affinity has only an empty term, and another Pod has
      no required affinity at all. Where can each of them run?
    answer: >-
      The first can't run anywhere, because none of its terms matches. The second passes this filter
      on every node.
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
