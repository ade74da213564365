apiVersion: v1
kind: ResourceQuota
metadata: { name: waterworks }
spec:
  hard: { count/jobs.batch: '3' }
---
# Setup unsuspends it once the earlier Jobs exist.
apiVersion: batch/v1
kind: CronJob
metadata: { name: sample }
spec:
  suspend: true
  schedule: '* * * * *'
  successfulJobsHistoryLimit: 100
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: tester
              image: busybox
              command: [sh, -c, 'echo "The water is clean"']
