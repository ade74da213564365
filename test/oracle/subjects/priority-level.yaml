manifest:
  apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  metadata: { name: sample-priority-level }
  spec:
    type: Limited
    limited:
      nominalConcurrencyShares: 1
      lendablePercent: 10
      borrowingLimitPercent: 10
      limitResponse: { type: Queue, queuing: { queues: 16, handSize: 4, queueLengthLimit: 10 } }
cases:
  exempt: { create: { spec.type: Exempt } }
  rejected and queued: { create: { spec.limited.limitResponse.type: Reject } }
