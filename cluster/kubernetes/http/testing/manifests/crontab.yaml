apiVersion: example.com/v1
kind: CronTab
metadata:
  name: mine
spec:
  schedule: '* * * * *'
