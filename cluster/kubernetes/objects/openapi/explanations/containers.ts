/** `kubectl explain` descriptions for containers. See `../explain.ts` for the format. */
export const containerExplanations = {
  'v1.Container': {
    '': 'A program that runs from an image, isolated from the other programs on the node.',
    name: 'The name of the container. Must be unique within the Pod.',
    image:
      'The image to run, such as `nginx:1.27`. The tag defaults to `latest`, which may change from day to day.',
    imagePullPolicy:
      'When the kubelet pulls the image: `Always`, `IfNotPresent` or `Never`. Defaults to `Always` for `latest` and `IfNotPresent` for other tags.',
    command: "The program to run. Overrides the image's ENTRYPOINT.",
    args: "The program's arguments. Overrides the image's CMD.",
    workingDir: "The program's working directory.",
    env: 'Environment variables to set in the container.',
    envFrom: 'ConfigMaps and Secrets whose entries all become environment variables.',
    ports:
      'The ports that the program listens on. This is only informational: unlisted ports are reachable too.',
    resources: 'How much CPU and memory the container needs, and the most it may use.',
    volumeMounts: "Which of the Pod's volumes to mount in the container, and where.",
    livenessProbe:
      'Periodically checks that the program still works. If the probe fails, the kubelet restarts the container.',
    readinessProbe:
      'Checks whether the program can handle requests. While the probe fails, Services send no traffic to this Pod.',
    startupProbe:
      'Checks whether the program has started. The other probes wait until it succeeds, which helps programs that start slowly.',
    lifecycle: 'Hooks that run right after the container starts and just before it stops.',
    securityContext: 'The user that the program runs as, and its privileges on the node.',
    restartPolicy:
      'Only for `initContainers`. With `Always`, the container keeps running alongside the others.',
    stdin: 'If true, the program can read input from an attached client.',
    tty: 'If true, the program gets a terminal.',
    terminationMessagePath:
      'A file where the program can write why it exited. Defaults to `/dev/termination-log`.',
    terminationMessagePolicy:
      'With `FallbackToLogsOnError`, the end of the log is used if the file is empty.',
  },
  'v1.ContainerPort': {
    '': 'A port that a program listens on.',
    containerPort: 'The port number in the container.',
    name: 'A name for the port. Services and probes can use it instead of the number.',
    protocol: '`TCP`, `UDP` or `SCTP`. Defaults to `TCP`.',
    hostPort:
      "Also opens the port on the node, so only one such Pod fits on each node. Most Pods don't need this.",
  },
  'v1.EnvVar': {
    '': 'An environment variable.',
    name: 'The name of the variable.',
    value: 'The value, as a string. Put numbers in quotes: `"8080"`.',
    valueFrom: 'Reads the value from another source, such as a Secret.',
  },
  'v1.EnvVarSource': {
    '': 'Where the value of an environment variable comes from. Specify exactly one source.',
    configMapKeyRef: 'An entry in a ConfigMap.',
    secretKeyRef: 'An entry in a Secret.',
    fieldRef: 'A field of the Pod itself, such as `metadata.name` or `status.podIP`.',
    resourceFieldRef: "A container's resource request or limit.",
  },
  'v1.ResourceRequirements': {
    '': 'The resources that a container needs, and the most it may use.',
    requests:
      'What the container needs. The scheduler only picks a node that has this much available. `cpu: 500m` is half a CPU.',
    limits:
      "The most that the container may use. It's throttled at the CPU limit, and killed if it exceeds the memory limit.",
  },
  'v1.Probe': {
    '': 'A health check that the kubelet runs on a container at regular intervals.',
    httpGet: 'Sends an HTTP request. A status code from 200 to 399 means success.',
    tcpSocket: 'Opens a TCP connection. The probe succeeds if it can connect.',
    exec: 'Runs a command in the container. Exit code 0 means success.',
    grpc: 'Calls the health service of a gRPC server.',
    initialDelaySeconds:
      'How long to wait after the container starts before running the first probe.',
    periodSeconds: 'The number of seconds between probes. Defaults to 10.',
    timeoutSeconds: 'How many seconds one attempt may take. Defaults to 1.',
    successThreshold: 'How many consecutive successes are needed after a failure. Defaults to 1.',
    failureThreshold:
      'How many consecutive failures it takes for the probe to fail. Defaults to 3.',
  },
  'v1.HTTPGetAction': {
    '': 'An HTTP request to a container.',
    port: 'The port number or name.',
    path: 'The path to request. Defaults to `/`.',
    scheme: '`HTTP` or `HTTPS`. Defaults to `HTTP`.',
  },
  'v1.ExecAction': {
    '': 'A command that runs in a container.',
    command: "The program and its arguments. It doesn't run in a shell, so use `sh -c` for pipes.",
  },
  'v1.Lifecycle': {
    '': 'Commands or requests that run when a container starts and stops.',
    postStart: 'Runs right after the container starts. If it fails, the container is killed.',
    preStop:
      'Runs before the kubelet tells the program to exit. Its run time counts toward the grace period.',
  },
  'v1.VolumeMount': {
    '': 'Mounts a volume as a directory in a container.',
    name: "The name of one of the Pod's `volumes`.",
    mountPath: 'Where to mount the volume in the container.',
    readOnly: "If true, the container can't write to the volume.",
    subPath: 'Mounts only this path within the volume.',
  },
  'v1.SecurityContext': {
    '': "A container's security settings. They override the Pod's settings.",
    runAsUser: 'The user ID that the program runs as.',
    runAsGroup: 'The ID of its primary group.',
    runAsNonRoot: "If true, the container won't start if it would run as root.",
    privileged: 'If true, the container can do almost anything on its node.',
    readOnlyRootFilesystem: 'If true, the program can write only to its volumes.',
    allowPrivilegeEscalation:
      "If false, the program can't gain more privileges than it started with.",
    capabilities: 'Individual root privileges to add or drop.',
  },
  'v1.Capabilities': {
    '': 'Individual root privileges, such as `NET_BIND_SERVICE`.',
    add: 'The capabilities to add.',
    drop: 'The capabilities to drop. `ALL` drops all of them.',
  },
  'v1.EnvFromSource': {
    '': 'Turns each key in a ConfigMap or a Secret into an environment variable.',
    configMapRef: 'The ConfigMap.',
    secretRef: 'The Secret.',
    prefix: "A string to prepend to each variable's name.",
  },
} as const;
