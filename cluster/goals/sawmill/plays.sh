# reaches: a required affinity for the node's name
kubectl patch deployment sawmill -p 'spec: {template: {spec: {nodeSelector: null, affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node-1]}]}]}}}}}}'

# misses: the node is only preferred
# says: allows its Pods to run on the node
kubectl patch deployment sawmill -p 'spec: {template: {spec: {nodeSelector: null, affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}}]}}}}}'
