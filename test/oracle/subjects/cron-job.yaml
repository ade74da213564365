manifest:
  apiVersion: batch/v1
  kind: CronJob
  metadata: { name: web }
  spec:
    schedule: '*/5 * * * *'
    timeZone: Europe/Berlin
    concurrencyPolicy: Forbid
    startingDeadlineSeconds: 30
    successfulJobsHistoryLimit: 2
    failedJobsHistoryLimit: 2
    suspend: true
    jobTemplate:
      spec:
        backoffLimit: 2
        template: { spec: { restartPolicy: Never, containers: [{ name: web, image: 'nginx:1.27' }] } }
skip: [spec.jobTemplate.spec.template.spec]
cases:
  'schedule @daily': { create: { spec.schedule: '@daily' } }
  'schedule @often': { create: { spec.schedule: '@often' } }
  'schedule @every 1h30m': { create: { spec.schedule: '@every 1h30m' } }
  'schedule @every 5': { create: { spec.schedule: '@every 5' } }
  'schedule @every 1d': { create: { spec.schedule: '@every 1d' } }
  'schedule * * * *': { create: { spec.schedule: '* * * *' } }
  'schedule 0 * * * * *': { create: { spec.schedule: '0 * * * * *' } }
  'schedule 60 * * * *': { create: { spec.schedule: '60 * * * *' } }
  'schedule * * 0 * *': { create: { spec.schedule: '* * 0 * *' } }
  'schedule * * * * 7': { create: { spec.schedule: '* * * * 7' } }
  'schedule 5-1 * * * *': { create: { spec.schedule: '5-1 * * * *' } }
  'schedule */0 * * * *': { create: { spec.schedule: '*/0 * * * *' } }
  'schedule 1-2-3 * * * *': { create: { spec.schedule: '1-2-3 * * * *' } }
  'schedule 1/2/3 * * * *': { create: { spec.schedule: '1/2/3 * * * *' } }
  'schedule 0 0 ? JAN-mar mon,fri': { create: { spec.schedule: '0 0 ? JAN-mar mon,fri' } }
  'schedule 0 0 L * *': { create: { spec.schedule: '0 0 L * *' } }
  'schedule TZ=UTC 0 * * * *': { create: { spec.schedule: 'TZ=UTC 0 * * * *' } }
  'schedule 5/15 * * * *': { create: { spec.schedule: '5/15 * * * *' } }
  zone Local: { create: { spec.timeZone: Local } }
  zone UTC: { create: { spec.timeZone: UTC } }
  zone Mars/Olympus: { create: { spec.timeZone: Mars/Olympus } }
  zone europe/berlin: { create: { spec.timeZone: europe/berlin } }
  a long name: { create: { metadata.name: '$repeat(a,53)' } }
  a name with a dot: { create: { metadata.name: web.shop } }
  a selector: { create: { spec.jobTemplate.spec.selector.matchLabels.app: web, spec.jobTemplate.spec.manualSelector: true } }
