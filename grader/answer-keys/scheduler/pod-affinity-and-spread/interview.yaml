# Upstream: pkg/scheduler/framework/plugins/interpodaffinity/filtering.go (satisfyPodAffinity) and
# podtopologyspread/filtering.go (Filter), Kubernetes v1.32
design:
  question: >-
    A terminating Pod still counts for anti-affinity, but not for topology spread. Why does the
    scheduler treat it differently in the two filters?
  answer: >-
    Anti-affinity promises that two Pods never run side by side, and a terminating Pod is still
    running. Spread is about the balance that remains afterward. If the departing Pod counted, its
    zone would look fuller than it's about to be, and its replacement could go elsewhere. The
    scheduler never moves a Pod, so the zones would stay uneven long after the old one was gone.
  guide:
    full: >-
      They say that the Pod is still running, and that counting it for spread would leave a lasting
      imbalance.
    partial: >-
      They only say that it's still running, or that it will soon be gone, without the effect on
      placement.
    none: >-
      They say that anti-affinity is stricter or more important, without a reason.
  followUp:
    question: >-
      Three zones have one replica each, with `maxSkew: 1`, and the one in zone 1 is terminating.
      Where can its replacement go?
    answer: >-
      Only to zone 1. That zone counts as 0, so either of the others would have a skew of 2.
failure:
  question: >-
    Show me when your code lets a Pod go first in its group. Suppose it only checked that no
    matching Pod exists yet. What could a user see after deploying `web`, which requires a `cache`
    in its zone, and then the cache?
  answer: >-
    Look in `filterPodAffinity`, or a helper it calls, for the second condition: the new Pod must
    match its own terms. Without it, `web` would start in any zone instead of waiting. The cache
    wouldn't have to follow, because the filter ignores the affinity of placed Pods, and the real
    scheduler only scores that zone higher. The two could run in different zones for good, with no
    error.
  guide:
    full: >-
      They find the condition, and explain that `web` starts anywhere and nothing forces the cache
      into its zone.
    partial: >-
      They find the condition and say that `web` starts too early, but not where the cache then
      goes.
    none: >-
      They say that `web` stays Pending, or that the cache has to join it.
  followUp:
    question: >-
      With your real code, a group's Pods must share a zone. The last one is terminating in zone 1,
      where every node is cordoned, and zone 2 has room. Where and when does its replacement start?
    answer: >-
      In zone 2, but only once the old Pod is gone. A terminating Pod still counts for affinity, so
      until then the replacement isn't the first.
change:
  question: >-
    A cluster has three zones, but a Deployment's `nodeSelector` only allows zones 1 and 2, and
    another filter already enforces that. How would you change `filterTopologySpread` so that the
    replicas spread across just those two?
  answer: >-
    Drop the nodes that don't match the selector before counting, in the same place that drops nodes
    without the topology labels. Zone 3 then stops being a domain. The trap is to skip only its
    Pods, or only reject its nodes. Zone 3 would still count as 0 and set the minimum, so the other
    zones would stop at `maxSkew` Pods each.
  guide:
    full: They remove those nodes before counting, because an empty zone 3 holds the minimum at 0.
    partial: They remove the nodes, but can't say what goes wrong if zone 3 stays in the counts.
    none: They only reject the nodes in zone 3, or raise `maxSkew`.
  followUp:
    question: >-
      After your change, zones 1 and 2 have one replica each, with `maxSkew: 1` and `minDomains: 3`.
      Where can the third replica go?
    answer: >-
      Nowhere. Only two domains count, so the minimum is taken to be 0, and either zone would have a
      skew of 2.
