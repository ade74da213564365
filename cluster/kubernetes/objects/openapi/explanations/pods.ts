/** `kubectl explain` descriptions for Pods. See `../explain.ts` for the format. */
export const podExplanations = {
  'v1.Pod': {
    '': 'One or more containers that run together on one node. They share an IP address and can share files. You rarely create Pods directly, because nothing replaces them if their node fails. Use a Deployment instead.',
  },
  'v1.PodTemplateSpec': {
    '': 'A template that a controller creates Pods from.',
    metadata: 'The labels and annotations for each new Pod.',
    spec: 'The spec for each new Pod.',
  },
  'v1.PodSpec': {
    '': "The desired state of a Pod. Most of it can't be changed once the Pod exists.",
    containers: 'The programs that run in the Pod. They all start at the same time.',
    initContainers:
      'Containers that run one at a time, before the others. Each must succeed before the next one starts.',
    ephemeralContainers: 'Containers that `kubectl debug` adds to a running Pod.',
    volumes: 'Directories that the containers can mount.',
    restartPolicy:
      'What the kubelet does when a container exits: `Always` restarts it, `OnFailure` restarts it only if it failed, and `Never` leaves it stopped. Defaults to `Always`.',
    terminationGracePeriodSeconds:
      'How many seconds the containers have to exit before the kubelet kills them. Defaults to 30.',
    activeDeadlineSeconds: "The Pod fails after this many seconds, even if it's still running.",
    nodeSelector: 'Labels that a node must have for the scheduler to place the Pod there.',
    nodeName:
      'The node that the Pod runs on. Set by the scheduler. If you set it yourself, the Pod bypasses the scheduler.',
    affinity:
      'More detailed placement rules: which nodes to use, and which Pods to run near or away from.',
    tolerations: 'The node taints that this Pod tolerates.',
    topologySpreadConstraints: 'How evenly to spread Pods across nodes or zones.',
    schedulerName: 'Which scheduler places the Pod. Defaults to `default-scheduler`.',
    schedulingGates: "The scheduler doesn't place the Pod until all gates are removed.",
    priorityClassName:
      "The Pod's priority class. When there's no room, lower-priority Pods are preempted.",
    priority: 'The value of the priority class. Set by the server.',
    serviceAccountName:
      'The account that the Pod uses to talk to the apiserver. Defaults to `default`.',
    automountServiceAccountToken: "If false, the containers don't get a token for the apiserver.",
    imagePullSecrets: 'Secrets with credentials for registries that require them.',
    hostNetwork: "If true, the Pod uses its node's network and has no IP address of its own.",
    hostPID: 'If true, the containers can see all processes on their node.',
    hostIPC:
      'If true, the containers share memory and message queues with the processes on their node.',
    hostAliases: "Extra lines for the containers' `/etc/hosts`.",
    os: 'The operating system that the containers need: `linux` or `windows`.',
    runtimeClassName: 'Which container runtime the Pod needs, if a node has several.',
    readinessGates: 'Extra conditions that must be `True` before the Pod counts as ready.',
    preemptionPolicy: 'With `Never`, the Pod waits for room instead of preempting other Pods.',
    serviceAccount: 'The old name of `serviceAccountName`.',
    hostname: "The hostname that the containers see. Defaults to the Pod's name.",
    subdomain: 'If a headless Service has this name, the Pod gets its own DNS name.',
    dnsPolicy:
      "How the containers resolve names. The default, `ClusterFirst`, uses the cluster's DNS.",
    dnsConfig: 'Extra DNS servers and search domains.',
    securityContext: 'The user, groups and other security settings for all containers in the Pod.',
    shareProcessNamespace: "If true, the containers can see each other's processes.",
    enableServiceLinks:
      'If true, the containers get environment variables for each Service in the namespace.',
  },
  'v1.PodStatus': {
    '': 'What the kubelet reports about a Pod.',
    phase:
      "`Pending`: not all containers have started. `Running`: they have. `Succeeded` or `Failed`: all have exited and won't be restarted.",
    conditions:
      'The stages that the Pod has passed: `PodScheduled`, `Initialized`, `ContainersReady`, `Ready`.',
    containerStatuses: 'The state and restart count of each container.',
    podIP: "The Pod's IP address. It goes away with the Pod, so use a Service instead.",
    hostIP: "The node's IP address.",
    reason: 'A one-word reason why the Pod is in this state, such as `Evicted`.',
    message: 'A human-readable explanation of the reason.',
    startTime: 'When the kubelet first saw the Pod.',
    qosClass:
      '`Guaranteed`, `Burstable` or `BestEffort`. If a node runs out of memory, `BestEffort` Pods are the first to go.',
  },
  'v1.PodCondition': {
    '': "One stage in a Pod's lifecycle, and whether the Pod has reached it.",
    type: 'The name of the stage, such as `Ready`.',
    status: '`True`, `False` or `Unknown`.',
    reason: 'A one-word reason for the status.',
    message: 'A human-readable explanation of the reason.',
  },
  'v1.ContainerStatus': {
    '': 'What the kubelet reports about a container.',
    state: 'Whether the container is waiting, running or terminated.',
    lastState: 'How the previous run ended.',
    ready: 'Whether the readiness probe is passing. If not, Services send no traffic to this Pod.',
    restartCount: 'How many times the kubelet has restarted the container.',
  },
  'v1.Toleration': {
    '': "Lets a Pod run on nodes with a matching taint. It doesn't attract the Pod to them.",
    key: 'The name of the taint. An empty key with `Exists` matches all taints.',
    operator: "`Equal` also compares the value, and `Exists` doesn't. Defaults to `Equal`.",
    value: 'The value that the taint must have.',
    effect: 'The effect of the taint. If omitted, all effects match.',
    tolerationSeconds:
      'How long the Pod may stay after a `NoExecute` taint appears. If omitted, it stays forever.',
  },
  'v1.Affinity': {
    '': 'Rules for where a Pod is placed.',
    nodeAffinity: 'Which nodes the Pod requires or prefers, by label.',
    podAffinity: 'Which Pods this one must or should run near.',
    podAntiAffinity: 'Which Pods this one must or should be kept apart from.',
  },
  'v1.TopologySpreadConstraint': {
    '': 'Spreads Pods across groups of nodes, such as zones.',
    maxSkew:
      'The largest allowed difference in Pod count between the fullest group and the emptiest.',
    topologyKey: 'The node label that determines which group a node is in.',
    whenUnsatisfiable:
      '`DoNotSchedule` leaves the Pod pending. `ScheduleAnyway` uses the best node available.',
    labelSelector: 'The Pods to count.',
  },
  'v1.PodSecurityContext': {
    '': "Security settings for all containers in a Pod. A container's own settings override them.",
    runAsUser: 'The user ID that the programs run as.',
    runAsGroup: 'The ID of their primary group.',
    runAsNonRoot: "If true, a container won't start if it would run as root.",
    fsGroup: 'A group that owns the files in the volumes. The programs run as members of it.',
    supplementalGroups: 'Extra groups that the programs belong to.',
    seccompProfile:
      'Which system calls the programs may make. `RuntimeDefault` blocks the dangerous ones.',
  },
  'v1.NodeAffinity': {
    '': 'Which nodes a Pod can run on, by label.',
    requiredDuringSchedulingIgnoredDuringExecution:
      "The node must match. Pods that are already running aren't affected.",
    preferredDuringSchedulingIgnoredDuringExecution:
      'The scheduler prefers matching nodes, but may pick others.',
  },
  'v1.PodAntiAffinity': {
    '': 'Keeps a Pod away from other Pods.',
    requiredDuringSchedulingIgnoredDuringExecution:
      'The Pod stays pending if every location already has a matching Pod.',
    preferredDuringSchedulingIgnoredDuringExecution:
      'The scheduler prefers locations without a matching Pod, but may pick others.',
  },
  'v1.PodAffinityTerm': {
    '': 'A set of other Pods, and what counts as the same location.',
    labelSelector: 'The labels of the other Pods.',
    topologyKey:
      'A node label. Nodes with the same value count as one location. With `kubernetes.io/hostname`, each node is its own location.',
  },
  'v1.ConfigMapVolumeSource': {
    '': 'A volume with one file for each key in a ConfigMap.',
    name: 'The name of the ConfigMap.',
    items: 'Only these keys become files, each at its `path`.',
    defaultMode: 'The file permissions. Defaults to 0644.',
    optional: "If true, the Pod starts even if the ConfigMap doesn't exist.",
  },
  'v1.SecretVolumeSource': {
    '': 'A volume with one file for each key in a Secret.',
    secretName: 'The name of the Secret.',
    items: 'Only these keys become files, each at its `path`.',
    defaultMode: 'The file permissions. Defaults to 0644.',
    optional: "If true, the Pod starts even if the Secret doesn't exist.",
  },
  'v1.PersistentVolumeClaimVolumeSource': {
    '': 'A volume backed by a claim.',
    claimName: "A PersistentVolumeClaim in the Pod's namespace.",
    readOnly: 'If true, no container can write to it.',
  },
  'v1.HostPathVolumeSource': {
    '': 'A file or directory on the node.',
    path: 'Its path on the node.',
    type: "What must exist at the path, such as `Directory`. `DirectoryOrCreate` creates the directory if it's missing.",
  },
} as const;
