# Where the course's apiserver answers otherwise than the real one, on purpose.
# An entry has `why`, and regular expressions for some of: subject, request, kind, real, ours.
# `npm run oracle -- --meant` prints these five for each difference.

all kinds:
  - why: The course adds to the real message what to do next.
    kind: help
  - why: The course warns of what it stores and does not act on.
    kind: warnings
    ours: ^this cluster (does not act on|stores \w+ objects)

# Pod and PodTemplate.
pods:

# Controllers of Pods, and the small kinds of the core.
workloads:

# Services, Ingresses, storage, RBAC and the other kinds.
network:

# Definitions, their objects, and policies.
expressions:

# Webhooks, tokens and subresources.
admission:
