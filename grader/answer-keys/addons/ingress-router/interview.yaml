# Upstream: the Kubernetes documentation, "Ingress", and apis/v1/httproute_types.go (HTTPRouteRule),
# Gateway API v1.6.1
design:
  question: >-
    One rule covers every path on `shop.example`, and another covers exactly `/login` on any host.
    The first one wins, although the second has a far more precise path. Why should a router compare
    hosts first?
  answer: >-
    One router serves many teams' sites, and a rule with no host matches requests for all of them.
    If paths came first, one team's `/login` rule would take that page from every site that only has
    a rule for `/`. Those teams would have changed nothing, and their users' passwords would go to
    someone else's Service. With hosts first, general rules only get what a site's own rules don't
    cover.
  guide:
    full: >-
      They explain that one general rule would take that path away from other teams' sites.
    partial: >-
      They say that a host identifies a site, but not what would go wrong in the other order.
    none: >-
      They repeat the ranking, or say that the host comes first in a URL.
  followUp:
    question: >-
      Team A has had a `Prefix /cart` rule for a year, and today team B adds `Prefix /cart/pay` on
      the same host. Who gets `/cart/pay`, and who gets `/cart/payment`?
    answer: >-
      B gets the first, because length counts before age. A keeps the second, because a prefix only
      matches whole segments.
failure:
  question: >-
    Show me what your `route` does when the winning rule's Service doesn't exist. Suppose it skipped
    such rules instead. What would customers and operators see after someone deleted the Service
    behind `/cart` by mistake?
  answer: >-
    Look for the rule being chosen before any Service is looked up, and the target being returned
    with an undefined `port`. If the rule were skipped, the next best one would win, such as `/`, or
    even another team's wildcard rule or default backend. Customers' orders would go to the wrong
    application. Operators would see its responses, rather than an error that points to the missing
    Service.
  guide:
    full: >-
      They show that the rule still wins, and explain that requests would otherwise reach another
      application and hide the cause.
    partial: >-
      They see that another rule would win, but can't show what their own code returns.
    none: >-
      They say that their code already falls back, or that customers would get the same error either
      way.
  followUp:
    question: >-
      With your real code, an administrator deletes your router's only IngressClass, but leaves the
      Ingresses in place. What do customers get?
    answer: >-
      They get a 404. No Ingress leads to your controller anymore, so neither their rules nor their
      default backends apply.
change:
  question: >-
    A team wants to try a new version. They add a rule with the same host and path as their old one,
    but it only applies to requests with the header `canary: true`. How would you support that?
  answer: >-
    Add the headers to `WebRequest` and the optional condition to `Rule`, and have `findRule` skip a
    rule whose header doesn't match. Filtering isn't enough, though, because a canary request
    matches both rules, and the older one would win the tie. The ranking also has to prefer a rule
    with a header, before it compares age. The Gateway API puts that step after the path.
  guide:
    full: >-
      They filter on the header, and also rank such a rule above the plain one before age counts.
    partial: They filter on the header, but miss that the old rule still matches and wins.
    none: They check the header only after picking the winner, or rely on the order of the rules.
  followUp:
    question: >-
      With your change, a second team copies the canary rule today, header and all, into an Ingress
      that's older than any of the first team's. Who gets the canary requests?
    answer: >-
      The second team does. The two rules tie on everything else, and it's the age of the Ingress
      that counts, not the age of the rule.
