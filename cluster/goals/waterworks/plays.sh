# reaches: the events tell the reason, and the CronJob keeps one Job
until kubectl get events --field-selector type=Warning | grep 'FailedCreate.*exceeded quota'; do sleep 1; done
kubectl get --raw /metrics | grep '^workqueue_retries_total.*cronjob.* [1-9]'
kubectl patch cronjob sample -p '{"spec": {"successfulJobsHistoryLimit": 1}}'

# reaches: new Jobs delete themselves, and the old ones are deleted
kubectl patch cronjob sample -p '{"spec": {"jobTemplate": {"spec": {"ttlSecondsAfterFinished": 90}}}}'
kubectl delete jobs --all

# misses: the old Jobs are deleted by hand
# says: will stop again
kubectl delete jobs --all

# misses: a larger quota
# says: more Jobs than the administrators allow
kubectl patch quota waterworks -p '{"spec": {"hard": {"count/jobs.batch": "200"}}}'

# misses: no Job is kept
# says: aren't kept
kubectl patch cronjob sample -p '{"spec": {"successfulJobsHistoryLimit": 0}}'
