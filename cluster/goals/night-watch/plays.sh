round() {
  kubectl create cronjob round --image=busybox --schedule='15 3 * * *' -- echo "$2"
  kubectl patch cronjob round -p '{"spec": {"timeZone": "'"$1"'", "concurrencyPolicy": "Forbid",
    "successfulJobsHistoryLimit": 2, "failedJobsHistoryLimit": 4}}'
}

# reaches: a CronJob in the time zone, and a Job from it
round Europe/Lisbon 'All is quiet'
kubectl create job trial --from=cronjob/round

# misses: UTC, which is right only in winter
# says: at 04:15
round Etc/UTC 'All is quiet'
kubectl create job trial --from=cronjob/round

# misses: another Job prints the line
# says: current containers
round Europe/Lisbon 'Nothing'
kubectl create job trial --image=busybox -- echo All is quiet
