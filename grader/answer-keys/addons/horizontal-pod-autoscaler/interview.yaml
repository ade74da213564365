# Upstream: pkg/controller/podautoscaler/replica_calculator.go (GetResourceReplicas) and
# horizontal.go (stabilizeRecommendation, recordInitialRecommendation), Kubernetes v1.32
design:
  question: >-
    A Pod without metrics counts as idle when the autoscaler wants to scale up, but as busy when it
    wants to scale down. Why does it make opposite guesses about the same Pod?
  answer: >-
    Each time, it picks the guess that argues against the change. If the change still makes sense
    after that, the real measurements justify it. A fixed guess would be dangerous in one direction:
    always assuming idle could remove Pods that are needed during a metrics outage, and always
    assuming busy could add Pods for load that doesn't exist.
  guide:
    full: >-
      They explain that a guess should only hold a change back, and say what a fixed guess could
      cause.
    partial: They say that it's cautious, but can't say what would go wrong with a single guess.
    none: They repeat the two rules, or say that it always prefers having more Pods.
  followUp:
    question: >-
      There are four Pods with equal requests and a target of 50%. Two are at 150% and two have no
      metrics, so how many replicas does this metric propose?
    answer: >-
      It proposes six. Counting the unknown Pods as idle gives an average of 75%, which is still 1.5
      times the target.
failure:
  question: >-
    Show me what your `ScaleDownWindow` knows right after it's created. If it started out empty,
    what would a shop's customers see when the autoscaler restarts during a one-minute lull in heavy
    traffic?
  answer: >-
    Look for the constructor recording `current` and the time as a first recommendation. The history
    is only in memory, so a restart loses the recent high values. With an empty window, the first
    low recommendation would be the highest, and most Pods would be removed at once. When traffic
    returns, the few that are left are overloaded, and customers get slow responses or errors until
    new Pods start.
  guide:
    full: >-
      They find the first entry, and trace its absence to an immediate scale-down and then overload.
    partial: >-
      They find the entry and say that Pods are removed early, but not why a restart causes it.
    none: They say that the history survives a restart, or only that a test fails.
  followUp:
    question: >-
      Your real code restarts at 12:00 with 8 Pods and a five-minute window. Every recommendation is
      2, except for a 5 at 12:03, so what does `highest` return at 12:06 and at 12:09?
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
      twelve. If `maxReplicas` is 20, what should this sync set?
    answer: >-
      It should set twelve. The new limit only restricts removals, and the stabilization window
      never delays a scale-up.
