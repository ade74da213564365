# What each resource decides for itself about requests that all share.
needs:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: habits.habits.example.com }
    spec:
      group: habits.example.com
      scope: Namespaced
      names: { plural: habits, kind: Habit }
      versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
manifest: { apiVersion: v1, kind: ConfigMap, metadata: { name: settings } }
vary: []
ignore: [metadata.managedFields, metadata.generation, metadata.labels, metadata.annotations, spec, status, template]
cases:
  create pods by PUT:
    request: PUT /api/v1/namespaces/$namespace/pods/habit
    body: &pods { metadata: { name: habit }, spec: { containers: [{ name: a, image: a }] } }
  delete pods: { before: [{ request: POST /api/v1/namespaces/$namespace/pods, body: *pods }], request: DELETE /api/v1/namespaces/$namespace/pods/habit }
  pods with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/pods
    body: { <<: *pods, metadata: { name: habit, finalizers: [short] } }
  create podtemplates by PUT: &put-podtemplates
    request: PUT /api/v1/namespaces/$namespace/podtemplates/habit
    body: &podtemplates { metadata: { name: habit }, template: { spec: { containers: [{ name: a, image: a }] } } }
  update podtemplates without a version:
    <<: *put-podtemplates
    before: &create-podtemplates [{ request: POST /api/v1/namespaces/$namespace/podtemplates, body: *podtemplates }]
  delete podtemplates: { before: *create-podtemplates, request: DELETE /api/v1/namespaces/$namespace/podtemplates/habit }
  podtemplates with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/podtemplates
    body: { <<: *podtemplates, metadata: { name: habit, finalizers: [short] } }
  create services by PUT: &put-services
    request: PUT /api/v1/namespaces/$namespace/services/habit
    body: &services { metadata: { name: habit }, spec: { ports: [{ port: 80 }] } }
  update services without a version:
    <<: *put-services
    before: &create-services [{ request: POST /api/v1/namespaces/$namespace/services, body: *services }]
  delete services: { before: *create-services, request: DELETE /api/v1/namespaces/$namespace/services/habit }
  services with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/services
    body: { <<: *services, metadata: { name: habit, finalizers: [short] } }
  create serviceaccounts by PUT: &put-serviceaccounts
    request: PUT /api/v1/namespaces/$namespace/serviceaccounts/habit
    body: &serviceaccounts { metadata: { name: habit } }
  update serviceaccounts without a version:
    <<: *put-serviceaccounts
    before: &create-serviceaccounts [{ request: POST /api/v1/namespaces/$namespace/serviceaccounts, body: *serviceaccounts }]
  delete serviceaccounts: { before: *create-serviceaccounts, request: DELETE /api/v1/namespaces/$namespace/serviceaccounts/habit }
  serviceaccounts with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/serviceaccounts
    body: { <<: *serviceaccounts, metadata: { name: habit, finalizers: [short] } }
  create configmaps by PUT: &put-configmaps
    request: PUT /api/v1/namespaces/$namespace/configmaps/habit
    body: &configmaps { metadata: { name: habit } }
  update configmaps without a version:
    <<: *put-configmaps
    before: &create-configmaps [{ request: POST /api/v1/namespaces/$namespace/configmaps, body: *configmaps }]
  delete configmaps: { before: *create-configmaps, request: DELETE /api/v1/namespaces/$namespace/configmaps/habit }
  configmaps with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/configmaps
    body: { <<: *configmaps, metadata: { name: habit, finalizers: [short] } }
  create secrets by PUT: &put-secrets
    request: PUT /api/v1/namespaces/$namespace/secrets/habit
    body: &secrets { metadata: { name: habit } }
  update secrets without a version:
    <<: *put-secrets
    before: &create-secrets [{ request: POST /api/v1/namespaces/$namespace/secrets, body: *secrets }]
  delete secrets: { before: *create-secrets, request: DELETE /api/v1/namespaces/$namespace/secrets/habit }
  secrets with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/secrets
    body: { <<: *secrets, metadata: { name: habit, finalizers: [short] } }
  create endpoints by PUT: &put-endpoints
    request: PUT /api/v1/namespaces/$namespace/endpoints/habit
    body: &endpoints { metadata: { name: habit } }
  update endpoints without a version:
    <<: *put-endpoints
    before: &create-endpoints [{ request: POST /api/v1/namespaces/$namespace/endpoints, body: *endpoints }]
  delete endpoints: { before: *create-endpoints, request: DELETE /api/v1/namespaces/$namespace/endpoints/habit }
  endpoints with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/endpoints
    body: { <<: *endpoints, metadata: { name: habit, finalizers: [short] } }
  create resourcequotas by PUT: &put-resourcequotas
    request: PUT /api/v1/namespaces/$namespace/resourcequotas/habit
    body: &resourcequotas { metadata: { name: habit } }
  update resourcequotas without a version:
    <<: *put-resourcequotas
    before: &create-resourcequotas [{ request: POST /api/v1/namespaces/$namespace/resourcequotas, body: *resourcequotas }]
  delete resourcequotas: { before: *create-resourcequotas, request: DELETE /api/v1/namespaces/$namespace/resourcequotas/habit }
  resourcequotas with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/resourcequotas
    body: { <<: *resourcequotas, metadata: { name: habit, finalizers: [short] } }
  create limitranges by PUT: &put-limitranges
    request: PUT /api/v1/namespaces/$namespace/limitranges/habit
    body: &limitranges { metadata: { name: habit } }
  update limitranges without a version:
    <<: *put-limitranges
    before: &create-limitranges [{ request: POST /api/v1/namespaces/$namespace/limitranges, body: *limitranges }]
  delete limitranges: { before: *create-limitranges, request: DELETE /api/v1/namespaces/$namespace/limitranges/habit }
  limitranges with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/limitranges
    body: { <<: *limitranges, metadata: { name: habit, finalizers: [short] } }
  create events by PUT: &put-events
    request: PUT /api/v1/namespaces/$namespace/events/habit
    body: &events { metadata: { name: habit }, involvedObject: { namespace: $namespace } }
  update events without a version:
    <<: *put-events
    before: &create-events [{ request: POST /api/v1/namespaces/$namespace/events, body: *events }]
  delete events: { before: *create-events, request: DELETE /api/v1/namespaces/$namespace/events/habit }
  events with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/events
    body: { <<: *events, metadata: { name: habit, finalizers: [short] } }
  create persistentvolumeclaims by PUT: &put-persistentvolumeclaims
    request: PUT /api/v1/namespaces/$namespace/persistentvolumeclaims/habit
    body: &persistentvolumeclaims { metadata: { name: habit }, spec: { storageClassName: a, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }
  update persistentvolumeclaims without a version:
    <<: *put-persistentvolumeclaims
    before: &create-persistentvolumeclaims [{ request: POST /api/v1/namespaces/$namespace/persistentvolumeclaims, body: *persistentvolumeclaims }]
  delete persistentvolumeclaims: { before: *create-persistentvolumeclaims, request: DELETE /api/v1/namespaces/$namespace/persistentvolumeclaims/habit, ignore: [metadata] }
  persistentvolumeclaims with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/persistentvolumeclaims
    body: { <<: *persistentvolumeclaims, metadata: { name: habit, finalizers: [short] } }
  create persistentvolumes by PUT: &put-persistentvolumes
    request: PUT /api/v1/persistentvolumes/habit
    body: &persistentvolumes { metadata: { name: habit }, spec: { hostPath: { path: /a }, accessModes: [ReadWriteOnce], capacity: { storage: 1Gi } } }
  update persistentvolumes without a version:
    <<: *put-persistentvolumes
    before: &create-persistentvolumes [{ request: POST /api/v1/persistentvolumes, body: *persistentvolumes }]
  delete persistentvolumes: { before: *create-persistentvolumes, request: DELETE /api/v1/persistentvolumes/habit, ignore: [metadata] }
  persistentvolumes with a short finalizer:
    request: POST /api/v1/persistentvolumes
    body: { <<: *persistentvolumes, metadata: { name: habit, finalizers: [short] } }
  create nodes by PUT: &put-nodes
    request: PUT /api/v1/nodes/habit
    body: &nodes { metadata: { name: habit } }
  update nodes without a version:
    <<: *put-nodes
    before: &create-nodes [{ request: POST /api/v1/nodes, body: *nodes }]
  delete nodes: { before: *create-nodes, request: DELETE /api/v1/nodes/habit }
  nodes with a short finalizer:
    request: POST /api/v1/nodes
    body: { <<: *nodes, metadata: { name: habit, finalizers: [short] } }
  create namespaces by PUT: &put-namespaces
    request: PUT /api/v1/namespaces/habit
    body: &namespaces { metadata: { name: habit } }
  update namespaces without a version:
    <<: *put-namespaces
    before: &create-namespaces [{ request: POST /api/v1/namespaces, body: *namespaces }]
  delete namespaces: { before: *create-namespaces, request: DELETE /api/v1/namespaces/habit, ignore: [metadata] }
  namespaces with a short finalizer:
    request: POST /api/v1/namespaces
    body: { <<: *namespaces, metadata: { name: habit, finalizers: [short] } }
  create deployments by PUT: &put-deployments
    request: PUT /apis/apps/v1/namespaces/$namespace/deployments/habit
    body: &deployments { metadata: { name: habit }, spec: { selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: a }] } } } }
  update deployments without a version:
    <<: *put-deployments
    before: &create-deployments [{ request: POST /apis/apps/v1/namespaces/$namespace/deployments, body: *deployments }]
  delete deployments: { before: *create-deployments, request: DELETE /apis/apps/v1/namespaces/$namespace/deployments/habit }
  deployments with a short finalizer:
    request: POST /apis/apps/v1/namespaces/$namespace/deployments
    body: { <<: *deployments, metadata: { name: habit, finalizers: [short] } }
  create replicasets by PUT: &put-replicasets
    request: PUT /apis/apps/v1/namespaces/$namespace/replicasets/habit
    body: &replicasets { metadata: { name: habit }, spec: { selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: a }] } } } }
  update replicasets without a version:
    <<: *put-replicasets
    before: &create-replicasets [{ request: POST /apis/apps/v1/namespaces/$namespace/replicasets, body: *replicasets }]
  delete replicasets: { before: *create-replicasets, request: DELETE /apis/apps/v1/namespaces/$namespace/replicasets/habit }
  replicasets with a short finalizer:
    request: POST /apis/apps/v1/namespaces/$namespace/replicasets
    body: { <<: *replicasets, metadata: { name: habit, finalizers: [short] } }
  create daemonsets by PUT: &put-daemonsets
    request: PUT /apis/apps/v1/namespaces/$namespace/daemonsets/habit
    body: &daemonsets { metadata: { name: habit }, spec: { selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: a }] } } } }
  update daemonsets without a version:
    <<: *put-daemonsets
    before: &create-daemonsets [{ request: POST /apis/apps/v1/namespaces/$namespace/daemonsets, body: *daemonsets }]
  delete daemonsets: { before: *create-daemonsets, request: DELETE /apis/apps/v1/namespaces/$namespace/daemonsets/habit }
  daemonsets with a short finalizer:
    request: POST /apis/apps/v1/namespaces/$namespace/daemonsets
    body: { <<: *daemonsets, metadata: { name: habit, finalizers: [short] } }
  create statefulsets by PUT: &put-statefulsets
    request: PUT /apis/apps/v1/namespaces/$namespace/statefulsets/habit
    body: &statefulsets { metadata: { name: habit }, spec: { selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: a }] } } } }
  update statefulsets without a version:
    <<: *put-statefulsets
    before: &create-statefulsets [{ request: POST /apis/apps/v1/namespaces/$namespace/statefulsets, body: *statefulsets }]
  delete statefulsets: { before: *create-statefulsets, request: DELETE /apis/apps/v1/namespaces/$namespace/statefulsets/habit }
  statefulsets with a short finalizer:
    request: POST /apis/apps/v1/namespaces/$namespace/statefulsets
    body: { <<: *statefulsets, metadata: { name: habit, finalizers: [short] } }
  create replicationcontrollers by PUT: &put-replicationcontrollers
    request: PUT /api/v1/namespaces/$namespace/replicationcontrollers/habit
    body: &replicationcontrollers { metadata: { name: habit }, spec: { template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: a }] } } } }
  update replicationcontrollers without a version:
    <<: *put-replicationcontrollers
    before: &create-replicationcontrollers [{ request: POST /api/v1/namespaces/$namespace/replicationcontrollers, body: *replicationcontrollers }]
  delete replicationcontrollers: { before: *create-replicationcontrollers, request: DELETE /api/v1/namespaces/$namespace/replicationcontrollers/habit }
  replicationcontrollers with a short finalizer:
    request: POST /api/v1/namespaces/$namespace/replicationcontrollers
    body: { <<: *replicationcontrollers, metadata: { name: habit, finalizers: [short] } }
  create controllerrevisions by PUT: &put-controllerrevisions
    request: PUT /apis/apps/v1/namespaces/$namespace/controllerrevisions/habit
    body: &controllerrevisions { metadata: { name: habit }, data: { a: 1 } }
  update controllerrevisions without a version:
    <<: *put-controllerrevisions
    before: &create-controllerrevisions [{ request: POST /apis/apps/v1/namespaces/$namespace/controllerrevisions, body: *controllerrevisions }]
  delete controllerrevisions: { before: *create-controllerrevisions, request: DELETE /apis/apps/v1/namespaces/$namespace/controllerrevisions/habit }
  controllerrevisions with a short finalizer:
    request: POST /apis/apps/v1/namespaces/$namespace/controllerrevisions
    body: { <<: *controllerrevisions, metadata: { name: habit, finalizers: [short] } }
  create jobs by PUT:
    request: PUT /apis/batch/v1/namespaces/$namespace/jobs/habit
    body: &jobs { metadata: { name: habit }, spec: { template: { spec: { containers: [{ name: a, image: a }], restartPolicy: Never } } } }
  delete jobs: { before: [{ request: POST /apis/batch/v1/namespaces/$namespace/jobs, body: *jobs }], request: DELETE /apis/batch/v1/namespaces/$namespace/jobs/habit }
  jobs with a short finalizer:
    request: POST /apis/batch/v1/namespaces/$namespace/jobs
    body: { <<: *jobs, metadata: { name: habit, finalizers: [short] } }
  create cronjobs by PUT: &put-cronjobs
    request: PUT /apis/batch/v1/namespaces/$namespace/cronjobs/habit
    body: &cronjobs { metadata: { name: habit }, spec: { schedule: '@daily', jobTemplate: { spec: { template: { spec: { containers: [{ name: a, image: a }], restartPolicy: Never } } } } } }
  update cronjobs without a version:
    <<: *put-cronjobs
    before: &create-cronjobs [{ request: POST /apis/batch/v1/namespaces/$namespace/cronjobs, body: *cronjobs }]
  delete cronjobs: { before: *create-cronjobs, request: DELETE /apis/batch/v1/namespaces/$namespace/cronjobs/habit }
  cronjobs with a short finalizer:
    request: POST /apis/batch/v1/namespaces/$namespace/cronjobs
    body: { <<: *cronjobs, metadata: { name: habit, finalizers: [short] } }
  create horizontalpodautoscalers by PUT: &put-horizontalpodautoscalers
    request: PUT /apis/autoscaling/v2/namespaces/$namespace/horizontalpodautoscalers/habit
    body: &horizontalpodautoscalers { metadata: { name: habit }, spec: { maxReplicas: 1, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: a } } }
  update horizontalpodautoscalers without a version:
    <<: *put-horizontalpodautoscalers
    before: &create-horizontalpodautoscalers [{ request: POST /apis/autoscaling/v2/namespaces/$namespace/horizontalpodautoscalers, body: *horizontalpodautoscalers }]
  delete horizontalpodautoscalers: { before: *create-horizontalpodautoscalers, request: DELETE /apis/autoscaling/v2/namespaces/$namespace/horizontalpodautoscalers/habit }
  horizontalpodautoscalers with a short finalizer:
    request: POST /apis/autoscaling/v2/namespaces/$namespace/horizontalpodautoscalers
    body: { <<: *horizontalpodautoscalers, metadata: { name: habit, finalizers: [short] } }
  create poddisruptionbudgets by PUT: &put-poddisruptionbudgets
    request: PUT /apis/policy/v1/namespaces/$namespace/poddisruptionbudgets/habit
    body: &poddisruptionbudgets { metadata: { name: habit } }
  update poddisruptionbudgets without a version:
    <<: *put-poddisruptionbudgets
    before: &create-poddisruptionbudgets [{ request: POST /apis/policy/v1/namespaces/$namespace/poddisruptionbudgets, body: *poddisruptionbudgets }]
  delete poddisruptionbudgets: { before: *create-poddisruptionbudgets, request: DELETE /apis/policy/v1/namespaces/$namespace/poddisruptionbudgets/habit }
  poddisruptionbudgets with a short finalizer:
    request: POST /apis/policy/v1/namespaces/$namespace/poddisruptionbudgets
    body: { <<: *poddisruptionbudgets, metadata: { name: habit, finalizers: [short] } }
  create leases by PUT: &put-leases
    request: PUT /apis/coordination.k8s.io/v1/namespaces/$namespace/leases/habit
    body: &leases { metadata: { name: habit } }
  update leases without a version:
    <<: *put-leases
    before: &create-leases [{ request: POST /apis/coordination.k8s.io/v1/namespaces/$namespace/leases, body: *leases }]
  delete leases: { before: *create-leases, request: DELETE /apis/coordination.k8s.io/v1/namespaces/$namespace/leases/habit }
  leases with a short finalizer:
    request: POST /apis/coordination.k8s.io/v1/namespaces/$namespace/leases
    body: { <<: *leases, metadata: { name: habit, finalizers: [short] } }
  create runtimeclasses by PUT: &put-runtimeclasses
    request: PUT /apis/node.k8s.io/v1/runtimeclasses/habit
    body: &runtimeclasses { metadata: { name: habit }, handler: a }
  update runtimeclasses without a version:
    <<: *put-runtimeclasses
    before: &create-runtimeclasses [{ request: POST /apis/node.k8s.io/v1/runtimeclasses, body: *runtimeclasses }]
  delete runtimeclasses: { before: *create-runtimeclasses, request: DELETE /apis/node.k8s.io/v1/runtimeclasses/habit }
  runtimeclasses with a short finalizer:
    request: POST /apis/node.k8s.io/v1/runtimeclasses
    body: { <<: *runtimeclasses, metadata: { name: habit, finalizers: [short] } }
  create priorityclasses by PUT: &put-priorityclasses
    request: PUT /apis/scheduling.k8s.io/v1/priorityclasses/habit
    body: &priorityclasses { metadata: { name: habit } }
  update priorityclasses without a version:
    <<: *put-priorityclasses
    before: &create-priorityclasses [{ request: POST /apis/scheduling.k8s.io/v1/priorityclasses, body: *priorityclasses }]
  delete priorityclasses: { before: *create-priorityclasses, request: DELETE /apis/scheduling.k8s.io/v1/priorityclasses/habit }
  priorityclasses with a short finalizer:
    request: POST /apis/scheduling.k8s.io/v1/priorityclasses
    body: { <<: *priorityclasses, metadata: { name: habit, finalizers: [short] } }
  create endpointslices by PUT: &put-endpointslices
    request: PUT /apis/discovery.k8s.io/v1/namespaces/$namespace/endpointslices/habit
    body: &endpointslices { metadata: { name: habit }, addressType: IPv4 }
  update endpointslices without a version:
    <<: *put-endpointslices
    before: &create-endpointslices [{ request: POST /apis/discovery.k8s.io/v1/namespaces/$namespace/endpointslices, body: *endpointslices }]
  delete endpointslices: { before: *create-endpointslices, request: DELETE /apis/discovery.k8s.io/v1/namespaces/$namespace/endpointslices/habit }
  endpointslices with a short finalizer:
    request: POST /apis/discovery.k8s.io/v1/namespaces/$namespace/endpointslices
    body: { <<: *endpointslices, metadata: { name: habit, finalizers: [short] } }
  create networkpolicies by PUT: &put-networkpolicies
    request: PUT /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies/habit
    body: &networkpolicies { metadata: { name: habit } }
  update networkpolicies without a version:
    <<: *put-networkpolicies
    before: &create-networkpolicies [{ request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies, body: *networkpolicies }]
  delete networkpolicies: { before: *create-networkpolicies, request: DELETE /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies/habit }
  networkpolicies with a short finalizer:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies
    body: { <<: *networkpolicies, metadata: { name: habit, finalizers: [short] } }
  create ingressclasses by PUT: &put-ingressclasses
    request: PUT /apis/networking.k8s.io/v1/ingressclasses/habit
    body: &ingressclasses { metadata: { name: habit }, spec: { controller: example.com/a } }
  update ingressclasses without a version:
    <<: *put-ingressclasses
    before: &create-ingressclasses [{ request: POST /apis/networking.k8s.io/v1/ingressclasses, body: *ingressclasses }]
  delete ingressclasses: { before: *create-ingressclasses, request: DELETE /apis/networking.k8s.io/v1/ingressclasses/habit }
  ingressclasses with a short finalizer:
    request: POST /apis/networking.k8s.io/v1/ingressclasses
    body: { <<: *ingressclasses, metadata: { name: habit, finalizers: [short] } }
  create ingresses by PUT: &put-ingresses
    request: PUT /apis/networking.k8s.io/v1/namespaces/$namespace/ingresses/habit
    body: &ingresses { metadata: { name: habit }, spec: { defaultBackend: { service: { name: a, port: { number: 80 } } } } }
  update ingresses without a version:
    <<: *put-ingresses
    before: &create-ingresses [{ request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/ingresses, body: *ingresses }]
  delete ingresses: { before: *create-ingresses, request: DELETE /apis/networking.k8s.io/v1/namespaces/$namespace/ingresses/habit }
  ingresses with a short finalizer:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/ingresses
    body: { <<: *ingresses, metadata: { name: habit, finalizers: [short] } }
  create storageclasses by PUT: &put-storageclasses
    request: PUT /apis/storage.k8s.io/v1/storageclasses/habit
    body: &storageclasses { metadata: { name: habit }, provisioner: example.com/a }
  update storageclasses without a version:
    <<: *put-storageclasses
    before: &create-storageclasses [{ request: POST /apis/storage.k8s.io/v1/storageclasses, body: *storageclasses }]
  delete storageclasses: { before: *create-storageclasses, request: DELETE /apis/storage.k8s.io/v1/storageclasses/habit }
  storageclasses with a short finalizer:
    request: POST /apis/storage.k8s.io/v1/storageclasses
    body: { <<: *storageclasses, metadata: { name: habit, finalizers: [short] } }
  create csidrivers by PUT: &put-csidrivers
    request: PUT /apis/storage.k8s.io/v1/csidrivers/habit
    body: &csidrivers { metadata: { name: habit } }
  update csidrivers without a version:
    <<: *put-csidrivers
    before: &create-csidrivers [{ request: POST /apis/storage.k8s.io/v1/csidrivers, body: *csidrivers }]
  delete csidrivers: { before: *create-csidrivers, request: DELETE /apis/storage.k8s.io/v1/csidrivers/habit }
  csidrivers with a short finalizer:
    request: POST /apis/storage.k8s.io/v1/csidrivers
    body: { <<: *csidrivers, metadata: { name: habit, finalizers: [short] } }
  create csinodes by PUT: &put-csinodes
    request: PUT /apis/storage.k8s.io/v1/csinodes/habit
    body: &csinodes { metadata: { name: habit } }
  update csinodes without a version:
    <<: *put-csinodes
    before: &create-csinodes [{ request: POST /apis/storage.k8s.io/v1/csinodes, body: *csinodes }]
  delete csinodes: { before: *create-csinodes, request: DELETE /apis/storage.k8s.io/v1/csinodes/habit }
  csinodes with a short finalizer:
    request: POST /apis/storage.k8s.io/v1/csinodes
    body: { <<: *csinodes, metadata: { name: habit, finalizers: [short] } }
  create csistoragecapacities by PUT: &put-csistoragecapacities
    request: PUT /apis/storage.k8s.io/v1/namespaces/$namespace/csistoragecapacities/habit
    body: &csistoragecapacities { metadata: { name: habit }, storageClassName: a }
  update csistoragecapacities without a version:
    <<: *put-csistoragecapacities
    before: &create-csistoragecapacities [{ request: POST /apis/storage.k8s.io/v1/namespaces/$namespace/csistoragecapacities, body: *csistoragecapacities }]
  delete csistoragecapacities: { before: *create-csistoragecapacities, request: DELETE /apis/storage.k8s.io/v1/namespaces/$namespace/csistoragecapacities/habit }
  csistoragecapacities with a short finalizer:
    request: POST /apis/storage.k8s.io/v1/namespaces/$namespace/csistoragecapacities
    body: { <<: *csistoragecapacities, metadata: { name: habit, finalizers: [short] } }
  create volumeattachments by PUT: &put-volumeattachments
    request: PUT /apis/storage.k8s.io/v1/volumeattachments/habit
    body: &volumeattachments { metadata: { name: habit }, spec: { attacher: a, nodeName: a, source: { persistentVolumeName: a } } }
  update volumeattachments without a version:
    <<: *put-volumeattachments
    before: &create-volumeattachments [{ request: POST /apis/storage.k8s.io/v1/volumeattachments, body: *volumeattachments }]
  delete volumeattachments: { before: *create-volumeattachments, request: DELETE /apis/storage.k8s.io/v1/volumeattachments/habit }
  volumeattachments with a short finalizer:
    request: POST /apis/storage.k8s.io/v1/volumeattachments
    body: { <<: *volumeattachments, metadata: { name: habit, finalizers: [short] } }
  create roles by PUT: &put-roles
    request: PUT /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/roles/habit
    body: &roles { metadata: { name: habit } }
  update roles without a version:
    <<: *put-roles
    before: &create-roles [{ request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/roles, body: *roles }]
  delete roles: { before: *create-roles, request: DELETE /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/roles/habit }
  roles with a short finalizer:
    request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/roles
    body: { <<: *roles, metadata: { name: habit, finalizers: [short] } }
  create clusterroles by PUT: &put-clusterroles
    request: PUT /apis/rbac.authorization.k8s.io/v1/clusterroles/habit
    body: &clusterroles { metadata: { name: habit } }
  update clusterroles without a version:
    <<: *put-clusterroles
    before: &create-clusterroles [{ request: POST /apis/rbac.authorization.k8s.io/v1/clusterroles, body: *clusterroles }]
  delete clusterroles: { before: *create-clusterroles, request: DELETE /apis/rbac.authorization.k8s.io/v1/clusterroles/habit }
  clusterroles with a short finalizer:
    request: POST /apis/rbac.authorization.k8s.io/v1/clusterroles
    body: { <<: *clusterroles, metadata: { name: habit, finalizers: [short] } }
  create rolebindings by PUT: &put-rolebindings
    request: PUT /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/rolebindings/habit
    body: &rolebindings { metadata: { name: habit }, roleRef: { kind: ClusterRole, name: a } }
  update rolebindings without a version:
    <<: *put-rolebindings
    before: &create-rolebindings [{ request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/rolebindings, body: *rolebindings }]
  delete rolebindings: { before: *create-rolebindings, request: DELETE /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/rolebindings/habit }
  rolebindings with a short finalizer:
    request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/rolebindings
    body: { <<: *rolebindings, metadata: { name: habit, finalizers: [short] } }
  create clusterrolebindings by PUT: &put-clusterrolebindings
    request: PUT /apis/rbac.authorization.k8s.io/v1/clusterrolebindings/habit
    body: &clusterrolebindings { metadata: { name: habit }, roleRef: { kind: ClusterRole, name: a } }
  update clusterrolebindings without a version:
    <<: *put-clusterrolebindings
    before: &create-clusterrolebindings [{ request: POST /apis/rbac.authorization.k8s.io/v1/clusterrolebindings, body: *clusterrolebindings }]
  delete clusterrolebindings: { before: *create-clusterrolebindings, request: DELETE /apis/rbac.authorization.k8s.io/v1/clusterrolebindings/habit }
  clusterrolebindings with a short finalizer:
    request: POST /apis/rbac.authorization.k8s.io/v1/clusterrolebindings
    body: { <<: *clusterrolebindings, metadata: { name: habit, finalizers: [short] } }
  create validatingwebhookconfigurations by PUT: &put-validatingwebhookconfigurations
    request: PUT /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/habit
    body: &validatingwebhookconfigurations { metadata: { name: habit } }
  update validatingwebhookconfigurations without a version:
    <<: *put-validatingwebhookconfigurations
    before: &create-validatingwebhookconfigurations [{ request: POST /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations, body: *validatingwebhookconfigurations }]
  delete validatingwebhookconfigurations: { before: *create-validatingwebhookconfigurations, request: DELETE /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/habit }
  validatingwebhookconfigurations with a short finalizer:
    request: POST /apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations
    body: { <<: *validatingwebhookconfigurations, metadata: { name: habit, finalizers: [short] } }
  create mutatingwebhookconfigurations by PUT: &put-mutatingwebhookconfigurations
    request: PUT /apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations/habit
    body: &mutatingwebhookconfigurations { metadata: { name: habit } }
  update mutatingwebhookconfigurations without a version:
    <<: *put-mutatingwebhookconfigurations
    before: &create-mutatingwebhookconfigurations [{ request: POST /apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations, body: *mutatingwebhookconfigurations }]
  delete mutatingwebhookconfigurations: { before: *create-mutatingwebhookconfigurations, request: DELETE /apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations/habit }
  mutatingwebhookconfigurations with a short finalizer:
    request: POST /apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations
    body: { <<: *mutatingwebhookconfigurations, metadata: { name: habit, finalizers: [short] } }
  create validatingadmissionpolicybindings by PUT: &put-validatingadmissionpolicybindings
    request: PUT /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/habit
    body: &validatingadmissionpolicybindings { metadata: { name: habit }, spec: { policyName: no-such-policy, validationActions: [Audit] } }
  update validatingadmissionpolicybindings without a version:
    <<: *put-validatingadmissionpolicybindings
    before: &create-validatingadmissionpolicybindings [{ request: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings, body: *validatingadmissionpolicybindings }]
  delete validatingadmissionpolicybindings: { before: *create-validatingadmissionpolicybindings, request: DELETE /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/habit }
  validatingadmissionpolicybindings with a short finalizer:
    request: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings
    body: { <<: *validatingadmissionpolicybindings, metadata: { name: habit, finalizers: [short] } }
  create validatingadmissionpolicies by PUT: &put-validatingadmissionpolicies
    request: PUT /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/habit
    body: &validatingadmissionpolicies { metadata: { name: habit }, spec: { matchConstraints: { resourceRules: [{ apiGroups: [a], apiVersions: [a], resources: [a], operations: [CREATE] }] }, validations: [{ expression: 'true' }] } }
  update validatingadmissionpolicies without a version:
    <<: *put-validatingadmissionpolicies
    before: &create-validatingadmissionpolicies [{ request: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies, body: *validatingadmissionpolicies }]
  delete validatingadmissionpolicies: { before: *create-validatingadmissionpolicies, request: DELETE /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/habit }
  validatingadmissionpolicies with a short finalizer:
    request: POST /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies
    body: { <<: *validatingadmissionpolicies, metadata: { name: habit, finalizers: [short] } }
  create habits by PUT: &put-habits
    request: PUT /apis/habits.example.com/v1/namespaces/$namespace/habits/habit
    body: &habits { metadata: { name: habit }, apiVersion: habits.example.com/v1, kind: Habit }
  update habits without a version:
    <<: *put-habits
    before: &create-habits [{ request: POST /apis/habits.example.com/v1/namespaces/$namespace/habits, body: *habits }]
  delete habits: { before: *create-habits, request: DELETE /apis/habits.example.com/v1/namespaces/$namespace/habits/habit }
  habits with a short finalizer:
    request: POST /apis/habits.example.com/v1/namespaces/$namespace/habits
    body: { <<: *habits, metadata: { name: habit, finalizers: [short] } }
