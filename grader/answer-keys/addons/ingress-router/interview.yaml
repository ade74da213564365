# Upstream: the Kubernetes documentation, "Ingress", and apis/v1/httproute_types.go (HTTPRouteRule),
# Gateway API v1.6.1
design:
  question: >-
    Many web frameworks take the first route that matches. Why does an Ingress controller pick the
    most specific rule instead?
  answer: >-
    The rules come from many Ingresses, written by teams that don't see each other's, so there's no
    single list with a meaningful order. If the first match won, one team's rule for `/` could
    swallow another team's `/cart`, depending on how the objects happened to be listed. Specificity
    depends only on the rules themselves, so the result is the same in any order.
  guide:
    full: >-
      They say that rules come from separate objects with no shared order, so first would be
      arbitrary.
    partial: >-
      They say that a broad rule could hide a narrow one, but not why you can't just reorder them.
    none: They list the ranking criteria, or say that it's faster.
  followUp:
    question: >-
      Team A has had a `Prefix /cart` rule for a year, and today team B adds `Prefix /cart/pay` on
      the same host. Does being older protect A's payment traffic?
    answer: >-
      No, B gets it, because its path is longer. Age only decides between rules that are equally
      specific.
failure:
  question: >-
    A cluster has your router on the internet, and a second controller for office-only apps. Show me
    where your code leaves out that controller's Ingresses. What could happen without that?
  answer: >-
    Look for `route` filtering with `isOwn`, which follows the Ingress's class to its controller
    name. Without it, the public router would serve the office's rules too. Anyone on the internet
    could reach an internal app by sending its name in the `Host` header, even with no public DNS
    record. An office rule or default backend could also take requests meant for the public site.
  guide:
    full: >-
      They find the filter, and explain how outsiders reach an internal app or public traffic goes
      astray.
    partial: They find the filter, but only say that the two controllers would conflict.
    none: >-
      They say that the apiserver only sends each controller its own Ingresses, or that a test
      fails.
  followUp:
    question: >-
      With your real code, an administrator deletes the IngressClass that all the public Ingresses
      name, but leaves the Ingresses in place. What do customers get?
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
      Say the header ranks just above age. The canary rule is `Prefix /`, and a plain rule on the
      same host is `Prefix /cart`, so which gets a canary request for `/cart`?
    answer: >-
      The plain rule does. Its longer path decides the matter before headers are compared.
