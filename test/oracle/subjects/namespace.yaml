manifest:
  apiVersion: v1
  kind: Namespace
  metadata: { name: $namespace-sample }
  spec: { finalizers: [kubernetes] }
status: { phase: Active }
cases:
  a finalizer of somebody else: { create: { spec.finalizers: [example.com/wait] } }
  a name with a dot: { create: { metadata.name: a.b } }
  Terminating by hand: { status: { status.phase: Terminating } }
  finalize: { update: { spec.finalizers: [] }, subresource: finalize }
  finalize wrongly: { update: { spec.finalizers: [wait] }, subresource: finalize }
  delete: { request: DELETE $object, query: dryRun=All }
