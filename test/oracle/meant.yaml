# Where the course's apiserver answers otherwise than the real one, on purpose.
# An entry has `why`, and regular expressions for some of: subject, request, kind, real, ours.
# `npm run oracle -- --meant` prints these five for each difference.

all kinds:
  - why: The course adds to the real message what to do next.
    kind: help
  - why: The course warns of what it stores and does not act on.
    kind: warnings
    ours: ^this cluster (ignores|drops|can't mount|doesn't support the provisioner|stores \w+ objects)
  - why: The course warns of a container that runs here, but would crash on a real node.
    kind: warnings
    ours: would fail on a real cluster
  - why: The items of a list keep their type. Clients fill it in anyway, and people's scripts for this cluster may read it.
    real: '^items\[\d+\]\.(apiVersion|kind): absent'
  - why: The real server blames itself with 500 for these mistakes of the client. The course says what is wrong, or ignores it.
    subject: ^(metadata|requests|mistakes-pod)$
    real: ^500 (resourceVersion. Invalid|strconv|map. |unknown patch type|couldn't get|failed to create typed)
  - why: A broken body, patch or token is refused with the same code, in the words of the course's own parser.
    subject: ^requests$
    kind: message
    real: ^400 .*(error decoding patch|cannot unmarshal array|yaml. |invalid continue token)
  - why: The learner's own parser of selectors says what is wrong.
    kind: message
    real: ^400 BadRequest unable to parse requirement
  - why: A refused patch is shown as it was sent. The real server shows the whole object, or a map of Go.
    kind: message
    real: '^422 Invalid  "" is invalid: patch: '
  - why: The course names the paths and media types that it has, where the real server has only a code.
    subject: ^requests$
    real: '^(404 404 page|406 NotAcceptable 406|415 UnsupportedMediaType 415)'
  - why: A version that is no number is refused as a wrong option, for lists and watches alike.
    request: ^list with a wrong version$
    kind: code
  - why: Control characters are quoted as in JSON, and not as in Go.
    request: unprintable manager
    kind: message
  - why: The learner's registry sets the generation of a new object, whatever was sent.
    subject: ^metadata$
    request: ^a (negative )?generation$
  - why: Only the option orphanDependents, deprecated since 1.7, makes the real server answer 202.
    real: ^202$
  - why: A field that stands twice in a patch counts once, without a warning.
    request: ^merge a field twice$
    kind: warnings

# Pod and PodTemplate.
pods:
  - why: The real message ends with a diff of the server's inner types.
    subject: ^(mistakes-)?pod
    kind: message
    real: '(may not change fields other than .*|may not be changed)\n@@ '
  - why: Kubernetes 1.34 drops a volume of an image without a word. The course keeps it, and warns.
    subject: ^pod-volumes$
    request: ^an image$
    kind: object
  - why: Admission can fill in a Pod twice, so a requirement that is already in the selector is not added again.
    subject: ^pod-placement$
    request: ^neighbours by a key that is selected$
  - why: A container has only one group here, so the course warns of an fsGroup beside runAsGroup.
    kind: warnings
    ours: a container has only one group
  - why: The course warns only of valid Pods.
    subject: ^pod$
    request: ^AppArmor of no form$
    kind: warnings
  - why: An empty text counts as no port.
    subject: ^pod-probes$
    request: port=""$
    kind: message
  - why: The fields that Windows cannot have are told struct by struct.
    subject: ^pod$
    request: ^windows$
    kind: order
  - why: A wrong Binding or Eviction is refused as other bad requests are. For a wrong target, the real server gives 500.
    subject: ^pod-placement$
    request: ^(bound to nothing|(bound|evicted) by another name)$
    kind: code|message

# Controllers of Pods, and the small kinds of the core.
workloads:
  - why: The real message quotes the template of a Job with the names of Go's inner types, the course with those of the manifest.
    subject: ^job
    kind: message
    real: 'spec\.template: Invalid value: \{"(Spec|labels)"'
  - why: Labels that are empty are quoted as missing.
    kind: message
    real: 'spec\.template\.metadata\.labels: Invalid value: \{\}: `selector` does not match'
  - why: What is wrong with the conditions of a Job is told together, and first.
    subject: ^job$
    request: ^complete and
    kind: order
  - why: A LimitRange needs a name like any object. The real server names it by its uid.
    subject: ^limit-range$
    kind: refused
    ours: name or generateName is required
  - why: The learner's registry counts each change of an object that has a generation.
    subject: ^priority-class$
    real: ^metadata.generation

# Services, Ingresses, storage, RBAC and the other kinds.
network:
  - why: Pods, nodes and Services have addresses of 127.0.0.0/8 here. Of these, only 127.0.0.1 is refused as an endpoint.
    subject: ^endpoint
    request: ^the address of a Pod of the course$
  - why: The course always names the valid range of addresses. The real server does so only in a dry run.
    subject: ^service$
    kind: message
    real: the provided network does not match the current range
  - why: Nothing here uses a VolumeAttributesClass, so no finalizer protects it.
    subject: ^volume-attributes-class$
    real: ^metadata\.(finalizers|deletion)
  - why: The course warns of an Ingress that its router ignores. The real server doesn't know which classes are served.
    subject: ^ingress$
    kind: warnings
    ours: ^this cluster's Ingress controller doesn't serve the class
  - why: The course has a default IngressClass, and the real apiserver alone has none.
    subject: ^ingress$
    ours: 'ingressClassName: "course"'
  - why: The real message goes on with a diff of Go's inner types.
    subject: ^persistent-volume
    kind: message
    real: immutable after creation.*\n@@
  - why: The real message omits an empty `matchLabels` when it quotes a selector.
    subject: ^csi-storage-capacity$
    request: ^update
    kind: message
    real: '\}: field is immutable'
  - why: A port that cannot be had is the user's mistake, and not an error of the server.
    subject: ^service-balancer$
    real: ^500 .*failed to allocate requested HealthCheck NodePort
  - why: The course names another byte of a text that is no base64, and does not tell an empty request from none.
    subject: ^certificate-signing-request$
    request: ^(create|update) spec.request=
    kind: message
  - why: Both refuse the empty key. The course also says that the node affinity of a volume cannot change.
    subject: ^persistent-volume$
    request: ^update spec.nodeAffinity.*key left out$
    kind: fields
  - why: Nothing here follows the changes of a CSIDriver, so they are not counted.
    subject: ^csi-driver$
    real: '^metadata.generation'

# Definitions, their objects, and policies.
expressions:
  - why: The course stops at the first syntax error. The real parser continues and reports the follow-on errors.
    subject: ^definition-rules$
    kind: message
    real: token recognition error
  - why: A rule that the course cannot evaluate gives a warning.
    kind: warnings
    ours: ^this cluster doesn't enforce the rule
  - why: Go writes `<`, `>` and `&` in a rule as `\u003c` and the like. The course shows them as they are.
    subject: ^definition-rules$
    kind: message
    real: '"Rule":"[^"]*\\u00(3c|3e|26)'
  - why: A rule that does not compile is refused for that alone, not also for its `optionalOldSelf`.
    subject: ^definition-rules$
    request: ^optionalOldSelf as a plain value$
  - why: The real server prints all versions as Go holds them, with their schemas. The course leaves this value out.
    subject: ^custom-resource-definition$
    kind: message
    real: must have exactly one version marked as storage version
  - why: The real server reports an invalid name twice, also for `spec.version`, a field that v1 does not have.
    subject: ^custom-resource-definition$
    kind: fields
    real: 'spec\.version: Invalid value'
  - why: In a policy without variables, the course names the variable that is missing.
    subject: ^validating-admission-policy$
    kind: message
    real: undeclared reference to 'variables'

# Webhooks, tokens and subresources.
admission:
  - why: The issuer of tokens is a setting of each cluster. The course has that of kubeadm.
    subject: ^token-re
    kind: object
    ours: kubernetes\.default\.svc\.cluster\.local
  - why: The real server mixes up the two fields. The course names the one that is missing.
    subject: webhook-configuration
    request: clientConfig\.service\.name
    kind: fields
    real: 'Required value'

flow control:
  - why: A refused spec is shown as it was sent. The real server shows its inner types.
    subject: ^(flow-schema|priority-level)$
    kind: message
    real: must equal the fixed value
