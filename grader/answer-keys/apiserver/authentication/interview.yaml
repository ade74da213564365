# Upstream: pkg/kubeapiserver/authenticator/config.go (Config.New), Kubernetes v1.32;
# pkg/serviceaccount/jwt.go (AuthenticateToken), claims.go (Validate), Kubernetes v1.32
design:
  question: >-
    The apiserver acts on a token's issuer before it has checked the signature. Why is that safe?
    Follow two forged tokens through your code: one that names our issuer, and one that names
    another.
  answer: >-
    The issuer only decides which authenticator examines the token, and never lets anyone in. A
    forger who names our issuer goes on to the signature check and fails it. One who names another
    issuer gets `undefined`, so that other authenticators can try. If none recognizes the token,
    `authenticateBearer` turns that into an error, so both forgeries end in a 401.
  guide:
    full: >-
      They trace both cases to a 401, and show where an unrecognized token becomes an error.
    partial: >-
      They say that the signature is checked later, but lose track of the token with an unknown
      issuer.
    none: >-
      They say that `readToken` has verified the token, or that an unknown issuer makes the request
      anonymous.
  followUp:
    question: >-
      Anonymous requests are allowed. Two requests arrive with the same expired certificate, and the
      second also has a valid token. What does your code do with each?
    answer: >-
      The first gets a 401, and the second is authenticated as the token's service account. An error
      only counts if no other authenticator recognizes the user.
failure:
  question: >-
    Show me where your code checks a token's audience. A token that passes your signature check was
    issued by our own cluster, so who could get in without the audience check, and as whom?
  answer: >-
    Look for `authenticateServiceAccount` comparing the `aud` claim with `audiences`. The cluster
    also issues tokens for Pods to show to other services, such as a secret store. Those are
    properly signed and unexpired, so every other check passes. That service, or anyone who steals
    the token from it, could send it to the apiserver and act as the Pod's service account.
  guide:
    full: >-
      They find the check, and explain that a service that was shown a token could reuse it as the
      Pod's service account.
    partial: >-
      They find the check and say that a token for someone else would be accepted, but not who could
      exploit that.
    none: >-
      They can't find it, or say that the signature check would catch it.
  followUp:
    question: >-
      A Pod shows an outside service a token whose `aud` lists both that service and the apiserver.
      What does your actual code do when the service sends it to the apiserver?
    answer: >-
      It accepts the request as the Pod's service account. One matching audience is enough, and
      nothing checks who sent the token.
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
