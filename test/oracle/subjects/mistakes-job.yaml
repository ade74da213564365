manifest:
  apiVersion: batch/v1
  kind: CronJob
  metadata: { name: backup }
  spec: { schedule: '* * * * *', jobTemplate: { spec: { template: &pod { spec: { restartPolicy: Never, containers: [{ name: a, image: busybox }] } } } } }
vary: []
cases:
  six fields: { create: { spec.schedule: '0 */5 * * * *' } }
  sunday as seven: { create: { spec.schedule: '0 0 * * 7' } }
  the last day: { create: { spec.schedule: '0 0 L * *' } }
  over midnight: { create: { spec.schedule: '0 22-2 * * MON-FRI' } }
  every ninety seconds: { create: { spec.schedule: '@every 1m30s' } }
  at reboot: { create: { spec.schedule: '@reboot' } }
  a zone in the schedule: { create: { spec.schedule: 'CRON_TZ=UTC 0 0 * * *' } }
  a zone in small letters: { create: { spec.timeZone: europe/berlin } }
  an offset as zone: { create: { spec.timeZone: '+02:00' } }
  a short zone: { create: { spec.timeZone: PST } }
  no restart policy: { create: { spec.jobTemplate.spec.template.spec.restartPolicy: null } }
  a Job with parallelism only: { request: &jobs POST /apis/batch/v1/namespaces/$namespace/jobs?dryRun=All, body: { apiVersion: batch/v1, kind: Job, metadata: { name: a }, spec: { parallelism: 3, template: *pod } } }
  an indexed Job without a count: { request: *jobs, body: { apiVersion: batch/v1, kind: Job, metadata: { name: a }, spec: { parallelism: 3, completionMode: Indexed, template: *pod } } }
  a short zone that exists: { create: { spec.timeZone: CET } }
