/** `kubectl explain` descriptions for the core group. See `../explain.ts` for the format. */
export const coreExplanations = {
  'v1.ConfigMap': {
    '': 'Keeps configuration out of images. Containers read it as environment variables or files.',
    data: 'The configuration, as keys with string values.',
    binaryData: 'Like `data`, but for binary values, base64-encoded.',
    immutable: 'If true, the data can no longer be changed. You can only delete the object.',
  },
  'v1.Secret': {
    '': "Like a ConfigMap, but for passwords, keys and certificates. Base64 isn't encryption: anyone who can read the Secret knows the password.",
    data: 'The values, base64-encoded.',
    stringData:
      "The values as plain text. The server moves them to `data`, so you'll never see this field when you read the Secret.",
    type: 'What the Secret is for, such as `kubernetes.io/tls`. Defaults to `Opaque`, which means arbitrary data.',
    immutable: 'If true, the data can no longer be changed. You can only delete the object.',
  },
  'v1.Namespace': {
    '': 'A scope for names within the cluster. Two namespaces can each have a Service named `web`. Deleting a namespace deletes everything in it.',
  },
  'v1.NamespaceStatus': {
    '': 'The state of a namespace.',
    phase: '`Active`, or `Terminating` while its objects are being deleted.',
  },
  'v1.Node': {
    '': 'A machine that runs Pods. Its kubelet creates this object and keeps it up to date.',
  },
  'v1.NodeSpec': {
    '': 'The desired state of a node.',
    unschedulable:
      'If true, the scheduler places no new Pods here. `kubectl cordon` sets it, and `kubectl uncordon` clears it.',
    taints: "Keep away Pods that don't tolerate them.",
    podCIDR: 'The IP address range for the Pods on this node.',
    providerID: "The cloud provider's ID for this machine.",
  },
  'v1.NodeStatus': {
    '': 'What the kubelet reports about its node.',
    capacity: "The node's total resources: CPU, memory and Pod slots.",
    allocatable:
      "The part of the capacity that's available to Pods. The scheduler uses these numbers.",
    conditions: 'The health of the node. The most important condition is `Ready`.',
    addresses: 'The addresses and hostnames at which the node is reachable.',
    nodeInfo: 'Versions of the kubelet, the kernel and the container runtime.',
    images: 'Images that are already on the node.',
  },
  'v1.Taint': {
    '': 'Keeps Pods off a node unless they tolerate it.',
    key: 'The name of the taint, such as `disk`.',
    value: 'An arbitrary value that a toleration can match.',
    effect:
      '`NoSchedule` keeps new Pods away, `PreferNoSchedule` does so if possible, and `NoExecute` also evicts Pods that already run here.',
  },
  'v1.Event': {
    '': 'Records something that happened to an object. Events expire after an hour. `kubectl describe` shows them at the end of its output.',
    involvedObject: 'The object that the event is about.',
    reason: 'A one-word reason, such as `FailedScheduling`.',
    message: 'A human-readable description of what happened.',
    type: '`Normal` or `Warning`.',
    count: 'How many times the event has occurred.',
  },
  'events.k8s.io/v1.Event': {
    '': 'The same events as in `v1`, but some fields have different names.',
    regarding: 'The object that the event is about.',
    reason: 'A one-word reason, such as `FailedScheduling`.',
    note: 'A human-readable description of what happened.',
    type: '`Normal` or `Warning`.',
  },
  'v1.ServiceAccount': {
    '': 'An identity for programs that run in Pods. Roles define what it may do.',
    imagePullSecrets:
      'Secrets with credentials for image registries. All Pods that run as this account use them.',
    automountServiceAccountToken: "If false, containers don't get a token for the apiserver.",
  },
  'v1.ResourceQuota': {
    '': 'Limits the total resources that the objects in a namespace can use.',
  },
  'v1.ResourceQuotaSpec': {
    '': 'The limits for a namespace.',
    hard: 'The maximum allowed for each resource, such as `pods: 10` or `requests.cpu: 4`.',
  },
  'v1.LimitRange': {
    '': 'Sets limits and defaults for each container or Pod in a namespace.',
  },
  'v1.LimitRangeItem': {
    '': 'Bounds and defaults for one type of object.',
    type: '`Container`, `Pod` or `PersistentVolumeClaim`.',
    default: "The limits for a container that doesn't specify any.",
    defaultRequest: "The requests for a container that doesn't specify any.",
    min: 'The smallest request allowed.',
    max: 'The largest limit allowed.',
  },
} as const;
