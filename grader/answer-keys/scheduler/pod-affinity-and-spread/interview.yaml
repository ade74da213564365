# Upstream: pkg/scheduler/framework/plugins/interpodaffinity/filtering.go (satisfyPodAffinity) and
# podtopologyspread/filtering.go (Filter), Kubernetes v1.32
design:
  question: >-
    When it filters nodes for a new Pod, the scheduler checks the anti-affinity of the Pods that are
    already running, but not their affinity. Why the difference?
  answer: >-
    A newcomer can break a running Pod's anti-affinity just by landing next to it. Nothing moves
    Pods afterward, so without this check, the rule would only hold if the Pods arrived in the right
    order. Affinity is different: a running Pod that wants to be near a cache loses nothing when
    another Pod is added, wherever that one goes.
  guide:
    full: >-
      They explain that adding a Pod can break someone's anti-affinity, but never their affinity.
    partial: They explain why anti-affinity has to be checked, but not why affinity doesn't.
    none: They only say that anti-affinity is symmetric, or that it's more important.
  followUp:
    question: >-
      A running `web` Pod requires a `cache` in its zone. The only cache is deleted and its
      replacement lands in another zone, so what happens to `web`?
    answer: >-
      Nothing: it keeps running where it is. Its affinity was only checked when it was scheduled.
failure:
  question: >-
    Show me where your code lets the first Pod of a group through. Without that, what would a user
    see after creating a Deployment whose ten replicas must all share a zone with each other?
  answer: >-
    Look in `filterPodAffinity`, or a helper it calls, for two conditions: no matching Pod is in any
    domain yet, and the new Pod matches its own terms. Without that exception, each replica needs
    another one to be placed first. All ten stay Pending, with events saying that no node matched
    their affinity rules, and adding nodes doesn't help.
  guide:
    full: They point to both conditions, and explain that all ten Pods wait for each other forever.
    partial: They predict Pending Pods, but can't show how their code recognizes a first Pod.
    none: They say that only the first Pod waits, or that the Pods scatter across zones.
  followUp:
    question: >-
      With your real code, the group's last Pod is terminating in zone 1, where every node has been
      cordoned. Zone 2 has room, so where and when does its replacement start?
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
