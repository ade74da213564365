# reaches: the deadline moves to the Pod, which is not tried again
kubectl patch cronjob harvest -p 'spec: {jobTemplate: {spec: {activeDeadlineSeconds: null, backoffLimit: 0, template: {spec: {activeDeadlineSeconds: 1800}}}}}'
kubectl create job again --from=cronjob/harvest

# misses: only the Job gets more time
# says: not one with the CronJob's current settings
kubectl create job again --from=cronjob/harvest --dry-run=client -o yaml | sed 's/activeDeadlineSeconds: 3/activeDeadlineSeconds: 600/' | kubectl create -f -
kubectl wait --for=condition=Complete job/again
