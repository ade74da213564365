job() { kubectl patch cronjob render -p "spec: {jobTemplate: {spec: {$1}}}"; }
pod() { job "template: {spec: {$1}}"; }
claim() {
  kubectl get resourceclaimtemplate "$1" -o yaml |
    kubectl patch --local -f - --type=merge -o yaml -p "spec: {spec: {devices: {$2}}}" |
    kubectl replace --force -f -
}
editor_gets() {
  claim editor "requests: [{name: gpu, exactly: {deviceClassName: gpu.film-lab.example, selectors: [{cel: {expression: \"$1\"}}]}}]"
}
link_gpus() { claim render 'constraints: [{matchAttribute: gpu.film-lab.example/link}]'; }
ignore_disruptions='podFailurePolicy: {rules: [{action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}]}'

# reaches: the model solution
kubectl create priorityclass render --value=300
pod 'priorityClassName: render'
# then passes
link_gpus
editor_gets "device.capacity['gpu.film-lab.example'].memory.compareTo(quantity('40Gi')) < 0"
# then passes
job "$ignore_disruptions"

# reaches: each shortcut is rejected, and then undone
# then says: Insufficient cpu
pod 'containers: [{name: renderer, resources: {requests: {cpu: 0}}}]'
# then says: needs 1 CPU
pod 'containers: [{name: renderer, resources: {requests: {cpu: 1}}}]'
kubectl set resources deployment previews --requests=cpu=100m
# then says: needs 1 CPU on `node-2`
kubectl set resources deployment previews --requests=cpu=1
pod 'priorityClassName: box-office'
# then passes
pod 'containers: [{name: renderer, command: ["true"]}]'
# then says: must run `sh -c
pod 'containers: [{name: renderer, command: [sh, -c, $(RENDERER)]}]'
# then says: The renderer failed in the Pod
link_gpus
# then says: never had two reels
editor_gets false
# then says: `editor` must be running
editor_gets "device.attributes['gpu.film-lab.example'].link == 'c'"
# then passes
# then says: The Job `tickets` has to run
kubectl create priorityclass render --value=300
pod 'priorityClassName: render'
# then says: reached the specified backoff limit
job 'backoffLimit: 6'
# then says: tried it again
job 'podFailurePolicy: {rules: [{action: FailJob, onExitCodes: {operator: In, values: [3]}}]}'

# reaches: previews gets a lower priority, and each reel has its own failure limit
kubectl create priorityclass idle --value=-1
kubectl patch deployment previews -p 'spec: {template: {spec: {priorityClassName: idle}}}'
pod 'priorityClassName: null'
link_gpus
# then passes
editor_gets "device.capacity['gpu.film-lab.example'].memory == quantity('16Gi')"
job 'parallelism: 6'
# then passes
job "backoffLimit: null, backoffLimitPerIndex: 0, $ignore_disruptions"
