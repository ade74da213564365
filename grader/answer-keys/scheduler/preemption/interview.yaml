# Upstream: pkg/scheduler/framework/plugins/defaultpreemption/default_preemption.go
# (SelectVictimsOnNode, PodEligibleToPreemptOthers), Kubernetes v1.32
design:
  question: >-
    To choose victims, the scheduler pretends to remove every lower-priority Pod, and then puts them
    back one by one. Why not just remove the least important Pods until the new one fits?
  answer: >-
    That could delete Pods for nothing. You might remove a tiny Pod, find that it isn't enough, and
    then remove a large one that would have been enough by itself. Putting Pods back tests whether
    each one really has to go, and the important ones get the first chance to stay. Removing them
    all first also shows right away whether the node can help.
  guide:
    full: >-
      They explain, or show with an example, that removing from the bottom can take needless
      victims.
    partial: >-
      They only say that it shows whether the node can help, or that it spares important Pods.
    none: They repeat the steps, or think that the Pods are really deleted and restarted.
  followUp:
    question: >-
      A full node runs Pods with priorities 30, 20 and 10, which request 3, 2 and 1 CPUs and have no
      budgets. Who are the victims if a Pod with priority 100 needs 3 CPUs?
    answer: >-
      The Pods with priorities 20 and 10. The most important Pod is put back first and stays, even
      though deleting it alone would have been enough.
failure:
  question: >-
    Show me what makes a nominated Pod wait instead of preempting again. Suppose it waited whenever
    it had a nominated node. Preemption would usually still work, so when would a user notice, and
    what would they see?
  answer: >-
    Look in `mayPreempt` for a search of the nominated node for lower-priority Pods that are
    `isPreempted`. That ends the wait once the victims are gone. A nomination doesn't guarantee the
    room: a more important Pod can take it, or the node can disappear. The Pod would then never
    preempt again. It would stay Pending while less important Pods kept running on other nodes.
  guide:
    full: >-
      They find the search, give a way to lose the room, and see that the Pod is then stuck Pending.
    partial: >-
      They find the search and say that the Pod could be stuck, but can't say how that would come
      about.
    none: >-
      They say that too many Pods would be deleted, or that the nomination guarantees the room.
  followUp:
    question: >-
      With your real code, the nominated node's only terminating Pod has a lower priority, but a
      rollout deleted it. What does `mayPreempt` return, and why?
    answer: >-
      It returns `true`. Only a Pod that the scheduler preempted makes it wait, and this one isn't
      `isPreempted`.
change:
  question: >-
    Some jobs lose days of work if they're stopped. Add a rule that a Pod with a `never-preempt`
    annotation is never a victim, whatever its priority. What would you change?
  answer: >-
    In `selectVictims`, leave annotated Pods out of the possible victims, just like Pods with a
    higher priority. They must stay in every list passed to `fits`, because they still take up room.
    If the new Pod doesn't fit beside them, the node isn't a candidate. The trap is to treat them as
    protected in `findProtected`: that's only best effort, so they could still be deleted.
  guide:
    full: They exclude these Pods from the possible victims, and still count them in `fits`.
    partial: >-
      They exclude them, but lose track of their room or remove them from the finished victim list.
    none: They mark them as protected, or only add a penalty in `pickNode`.
  followUp:
    question: >-
      An annotated Pod and a less important, ordinary Pod share a node and a budget that allows one
      disruption. If the ordinary Pod is the only victim, what should `violations` be?
    answer: >-
      It should be 0. The annotated Pod can't be deleted, so it mustn't be passed to
      `findProtected`, where it would use up the one disruption.
