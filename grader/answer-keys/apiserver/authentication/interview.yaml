# Upstream: pkg/kubeapiserver/authenticator/config.go (Config.New), Kubernetes v1.32;
# pkg/serviceaccount/jwt.go (AuthenticateToken), claims.go (Validate), Kubernetes v1.32
design:
  question: >-
    Anonymous users can do almost nothing, so it seems harmless to treat a request with a bad
    credential as anonymous. Why does the apiserver reject it with a 401 instead?
  answer: >-
    A client whose token has expired would otherwise continue as a different user without knowing
    it. It would get a 403, which says that it lacks permission, and its owner would search the
    roles for a problem that's really in the credential. A 401 tells the client to renew or fix its
    credential. That's why an authenticator has to distinguish "invalid" from "nothing to check".
  guide:
    full: >-
      They explain that the failure would look like missing permissions, and hide that the
      credential needs fixing.
    partial: >-
      They say that invalid and missing are different cases, but not who would be misled or how.
    none: >-
      They only say that it's more secure, or that the attacker would get the user's permissions.
  followUp:
    question: >-
      A request's only credential is a token from an unknown issuer, so every token authenticator
      returns `undefined` and none throws. Is the request anonymous?
    answer: >-
      No, it gets a 401. It did present a token, so `authenticateBearer` turns "nobody recognizes
      it" into an error.
failure:
  question: >-
    Show me where your code checks a token's audience. A Pod logs in to an outside service with a
    token that the cluster issued for that service. Without your check, what could go wrong in the
    cluster?
  answer: >-
    Look for `authenticateServiceAccount` comparing the `aud` claim with `audiences`. The token is
    properly signed and unexpired, and its Pod exists, so every other check passes. The outside
    service, or anyone who steals the token from it, could send it to the apiserver and act as the
    Pod's service account, with all of its permissions.
  guide:
    full: >-
      They find the check, and explain that the outside service could reuse the token as the Pod's
      service account.
    partial: >-
      They find the check and say that a token for someone else would be accepted, but not who could
      exploit that.
    none: >-
      They can't find it, or say that the signature check would catch it.
  followUp:
    question: >-
      With your actual code, the outside service edits the token's `aud` to name the apiserver, and
      sends it. What happens?
    answer: >-
      It gets a 401. The signature covers the claims, so the edited token fails the signature check.
change:
  question: >-
    Verifying a token on every request is expensive, so the real apiserver caches successful
    results. How would you add such a cache to your code without weakening it much?
  answer: >-
    Wrap the token check in a map that outlives the request, from the whole token, or its hash, to
    the user and the time of the check. Don't use a claim as the key, because anyone can copy claims
    into a forged token. The trap is keeping entries until the token expires: a hit skips the
    lookup, so a deleted Pod's token would keep working. Entries should last only seconds.
  guide:
    full: >-
      They key on the whole token, and keep entries briefly because the Pod or service account may
      be deleted.
    partial: >-
      They key on the whole token, but keep entries until the token expires.
    none: >-
      They key on a name or claim from the token, or never drop entries.
  followUp:
    question: >-
      Entries last ten seconds from their latest hit, and a thief sends a stolen token every five
      seconds. If you delete the token's Pod, when is the thief locked out?
    answer: >-
      Never, as long as the requests keep coming, because the token is never checked again. The time
      has to count from the last real check.
