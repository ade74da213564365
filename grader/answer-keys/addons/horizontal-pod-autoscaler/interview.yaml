# Upstream: pkg/controller/podautoscaler/replica_calculator.go (GetResourceReplicas) and
# horizontal.go (stabilizeRecommendation, recordInitialRecommendation), Kubernetes v1.32
design:
  question: >-
    Your `replicasForRatio` multiplies the ratio by the number of Pods that were measured. Why
    doesn't the autoscaler multiply by the current replica count, which is the number that it's
    about to change?
  answer: >-
    The ratio only describes the measured Pods, so their number times the ratio is the total load,
    in Pods. Say two Pods are at twice their target, and the autoscaler has asked for four, but the
    new ones don't exist yet. The next sync sees the same ratio. Multiplying by four would ask for
    eight, and then sixteen, for a load that never grew.
  guide:
    full: >-
      They explain that the same load would be counted again on each sync while new Pods are
      missing, so it would overshoot.
    partial: >-
      They say that the two numbers can differ, but not what would happen over several syncs.
    none: >-
      They say that the two are always the same, or that it would only change the rounding.
  followUp:
    question: >-
      There are four Pods with equal requests and a target of 50%. Two are at 150% and two have no
      metrics. How many replicas does this metric propose?
    answer: >-
      It proposes six. Counting the unknown Pods as idle gives an average of 75%, which is still 1.5
      times the target.
failure:
  question: >-
    Show me what your `highest` remembers from each call. Suppose it remembered the number that it
    returns instead, since that's the one the autoscaler uses. What would an operator see in the
    hours after a short spike?
  answer: >-
    Look for `wanted` being recorded with the time, whatever the result is. If the result were
    recorded, each sync would store the spike's value again with a fresh time, so it would never
    leave the window. The workload would stay at its peak size however idle it was, and could only
    grow. Even a restart wouldn't help, because a new window starts with the current count.
  guide:
    full: >-
      They show that `wanted` is recorded, and explain that the peak would renew itself, so Pods are
      never removed.
    partial: >-
      They show it, but only expect the scale-down to come later than usual.
    none: >-
      They say that it makes no difference, or that Pods would be removed too early.
  followUp:
    question: >-
      With your real code, the autoscaler restarts at 12:00, with 8 Pods and a five-minute window.
      Every recommendation is 2, except for a 5 at 12:03. What does `highest` return at 12:06 and at
      12:09?
    answer: >-
      It returns 5 at 12:06, because the initial 8 has expired. By 12:09, the 5 has expired too, so
      it returns 2.
change:
  question: >-
    A team wants gentler scale-downs: the autoscaler may remove at most two Pods in any minute. How
    would you change your code?
  answer: >-
    Remember when each autoscaler actually removed Pods, and how many. In or after `limitReplicas`,
    don't go below `current` minus whatever is left of the last minute's allowance. The trap is to
    use `current - 2` with no history: the controller runs every 15 seconds, so that removes eight
    Pods a minute. Removing up to two and then pausing scale-downs for a minute also works.
  guide:
    full: They set a lower limit, and track the time of actual removals across syncs.
    partial: They limit each step to two Pods, but overlook how often the controller runs.
    none: They lengthen the stabilization window, which only delays the same large drop.
  followUp:
    question: >-
      You removed two Pods ten seconds ago, leaving eight, and now a spike makes the autoscaler want
      twenty. If `maxReplicas` is 30, what should this sync set?
    answer: >-
      Sixteen. Neither the new limit nor the window delays a scale-up, but one step can at most
      double the count.
