# Upstream: pkg/scheduler/framework/plugins/nodeaffinity/node_affinity.go (Filter, Score) and
# plugins/helper/normalize_score.go (DefaultNormalizeScore), Kubernetes v1.32;
# scheduling/corev1/nodeaffinity/nodeaffinity.go (LazyErrorNodeSelector), component-helpers v0.32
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
      Three nodes have sums of 50, 40 and 10. The first one fills up and is filtered out. What do
      the other two score for an identical Pod?
    answer: >-
      They score 100 and 25, up from 80 and 20, because the best remaining node sets the scale.
failure:
  question: >-
    A Pod's first required term is malformed, and its second matches several nodes. Show me how your
    code gets past the first. If it threw as soon as it found that term, what would the Pod's owner
    see?
  answer: >-
    Look for `matchNodeSelector` holding back its errors until no term has matched. Otherwise, it
    would throw for every node, and `filterNodeAffinity` would catch that and report an ordinary
    mismatch. The Pod would stay Pending, with a message that no node matches its affinity, although
    several do. Nothing would mention the malformed term, so the owner would probably suspect the
    nodes' labels.
  guide:
    full: >-
      They follow the error into the filter, and see a Pending Pod whose message only says that the
      nodes don't match.
    partial: >-
      They find the code and say that the Pod isn't scheduled, but expect the owner to see the
      error.
    none: >-
      They say that the scheduler would crash, or that the second term would still be tried.
  followUp:
    question: >-
      With your real code, a Pod requires nothing, but has one malformed preference and one valid
      one, each with a weight of 50. What do your filter and your score do?
    answer: >-
      The filter accepts every node, but the score throws an `InvalidSelectorError`. Unlike with
      required terms, the valid one doesn't help.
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
