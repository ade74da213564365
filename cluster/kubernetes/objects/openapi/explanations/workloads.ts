/** `kubectl explain` descriptions for workloads. See `../explain.ts` for the format. */
const selector =
  "Selects the Pods that belong to this object. It must match the labels in `template`, and it can't be changed.";
const template = 'The template for the Pods.';
const minReadySeconds = 'How many seconds a new Pod must be ready before it counts as available.';

export const workloadExplanations = {
  'apps/v1.Deployment': {
    '': 'Keeps a number of identical Pods running, and replaces them gradually when you change the template. It uses one ReplicaSet for each version.',
  },
  'apps/v1.DeploymentSpec': {
    '': 'The desired state of a Deployment.',
    replicas: 'The desired number of Pods. Defaults to 1.',
    selector: selector,
    template: `${template} Changing it starts a rollout.`,
    strategy: 'How old Pods are replaced by new ones.',
    revisionHistoryLimit:
      'How many old ReplicaSets to keep for `kubectl rollout undo`. Defaults to 10.',
    progressDeadlineSeconds:
      'The rollout is considered failed after this many seconds without progress. Defaults to 600.',
    paused: "If true, changes to the template don't start a rollout.",
    minReadySeconds,
  },
  'apps/v1.DeploymentStrategy': {
    '': 'How old Pods are replaced by new ones.',
    type: '`RollingUpdate` replaces them gradually. `Recreate` stops all the old Pods first. Defaults to `RollingUpdate`.',
    rollingUpdate: 'How many Pods are replaced at a time.',
  },
  'apps/v1.RollingUpdateDeployment': {
    '': 'How many Pods a rollout replaces at a time, as numbers or as percentages such as `25%`.',
    maxSurge: 'How far the number of Pods may exceed `replicas`. Defaults to `25%`, rounded up.',
    maxUnavailable:
      'How far the number of available Pods may drop below `replicas`. Defaults to `25%`, rounded down.',
  },
  'apps/v1.DeploymentStatus': {
    '': 'The current state of a Deployment.',
    replicas: 'The total number of Pods, old and new.',
    updatedReplicas: 'How many of them use the current template.',
    readyReplicas: 'How many of them are ready.',
    availableReplicas: 'How many of them have been ready for `minReadySeconds`.',
    unavailableReplicas: 'How many Pods are still missing.',
    observedGeneration:
      "The latest generation that the controller has seen. If it's less than `metadata.generation`, the rest of the status is stale.",
    conditions: '`Available` and `Progressing`, each with a reason.',
  },
  'apps/v1.ReplicaSet': {
    '': "Keeps a number of identical Pods running. It doesn't replace Pods when the template changes, so use a Deployment, which creates ReplicaSets for you.",
  },
  'apps/v1.ReplicaSetSpec': {
    '': 'The desired state of a ReplicaSet.',
    replicas: 'The desired number of Pods. Defaults to 1.',
    selector: selector,
    template,
    minReadySeconds,
  },
  'apps/v1.DaemonSet': {
    '': 'Runs one Pod on every node, for example to collect logs.',
  },
  'apps/v1.DaemonSetSpec': {
    '': 'The desired state of a DaemonSet.',
    selector: selector,
    template: template,
    updateStrategy: 'How old Pods are replaced by new ones.',
    minReadySeconds,
  },
  'apps/v1.StatefulSet': {
    '': "Runs Pods that aren't interchangeable: each keeps its name (`db-0`, `db-1`) and its volumes. Databases need this.",
  },
  'apps/v1.StatefulSetSpec': {
    '': 'The desired state of a StatefulSet.',
    replicas: 'The desired number of Pods. Defaults to 1.',
    selector: selector,
    template: template,
    serviceName: 'The headless Service that gives each Pod a DNS name.',
    volumeClaimTemplates:
      'Every Pod gets its own claim for each entry. The claim is kept when the Pod is replaced.',
    podManagementPolicy:
      '`OrderedReady` starts Pods one at a time. `Parallel` starts them all at once. Defaults to `OrderedReady`.',
    updateStrategy: 'How old Pods are replaced by new ones.',
    minReadySeconds,
  },
  'batch/v1.Job': {
    '': 'Runs Pods until enough of them have succeeded.',
  },
  'batch/v1.JobSpec': {
    '': 'The desired state of a Job.',
    template: `${template} Its \`restartPolicy\` must be \`Never\` or \`OnFailure\`.`,
    completions: 'How many Pods must succeed. Defaults to 1.',
    parallelism: 'How many Pods run at the same time. Defaults to 1.',
    backoffLimit: 'How many failures the Job tolerates before giving up. Defaults to 6.',
    activeDeadlineSeconds: 'After this many seconds, the Job fails and its Pods are stopped.',
    ttlSecondsAfterFinished: 'The Job is deleted this many seconds after it finishes.',
    suspend: 'If true, the Job is paused and runs no Pods.',
    selector: "Selects the Job's Pods. Set by the server.",
  },
  'batch/v1.CronJob': {
    '': 'Creates Jobs on a schedule.',
  },
  'batch/v1.CronJobSpec': {
    '': 'The desired state of a CronJob.',
    schedule:
      'Minute, hour, day, month and day of the week. `0 3 * * *` means every day at 3:00, and `*/5 * * * *` means every five minutes.',
    jobTemplate: 'The template for the Jobs.',
    timeZone: 'The time zone of the schedule, such as `Europe/Berlin`.',
    concurrencyPolicy:
      'What happens if the previous Job is still running: `Allow` starts another one, `Forbid` skips the new one, and `Replace` stops the old one.',
    suspend: 'If true, no new Jobs start.',
    startingDeadlineSeconds: "A Job is skipped if it can't start within this many seconds.",
    successfulJobsHistoryLimit: 'How many successful Jobs to keep for inspection. Defaults to 3.',
    failedJobsHistoryLimit: 'How many failed Jobs to keep for inspection. Defaults to 1.',
  },
  'autoscaling/v2.HorizontalPodAutoscaler': {
    '': 'Scales the number of Pods to match their load.',
  },
  'autoscaling/v2.HorizontalPodAutoscalerSpec': {
    '': 'The desired behavior of an autoscaler.',
    scaleTargetRef: 'The object whose `replicas` to scale, usually a Deployment.',
    minReplicas: 'The minimum number of Pods. Defaults to 1.',
    maxReplicas: 'The maximum number of Pods.',
    metrics: 'The metrics to track, and their targets. Defaults to 80% of the requested CPU.',
    behavior: 'How quickly the number of Pods may change.',
  },
  'policy/v1.PodDisruptionBudget': {
    '': 'Defines how many Pods must stay up when someone drains nodes deliberately, for example with `kubectl drain`.',
  },
  'policy/v1.PodDisruptionBudgetSpec': {
    '': 'How many Pods may be unavailable. Specify `minAvailable` or `maxUnavailable`, not both.',
    selector: 'The Pods that the budget applies to.',
    minAvailable: 'How many Pods must stay available: a number, or a percentage such as `50%`.',
    maxUnavailable: 'How many Pods may be unavailable: a number, or a percentage such as `50%`.',
  },
  'autoscaling/v2.MetricSpec': {
    '': 'A metric that the autoscaler scales on.',
    type: 'Which of the other fields is set, such as `Resource`.',
    resource: "The Pods' CPU or memory usage.",
  },
  'autoscaling/v2.MetricTarget': {
    '': 'The value that the autoscaler tries to maintain.',
    type: '`Utilization`, `AverageValue` or `Value`.',
    averageUtilization: "The Pods' average usage, as a percentage of their requests.",
    averageValue: "The Pods' average usage, such as `200m`.",
  },
} as const;
