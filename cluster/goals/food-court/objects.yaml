apiVersion: v1
kind: ServiceAccount
metadata: { name: cashiers }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: cashiers }
rules:
  - { apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update] }
  - { apiGroups: [""], resources: [configmaps], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: cashiers }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: cashiers }
subjects: [{ kind: Group, name: "system:serviceaccounts:food-court" }]
---
# The queue is short, so that the lists in stage 2 overflow it. Renewals in their flow then fail in
# whatever order the learner's flow control starts a flow's requests.
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: { name: tenants }
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 30
    limitResponse:
      type: Queue
      queuing: { queues: 64, handSize: 2, queueLengthLimit: 13 }
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: { name: tenants }
spec:
  matchingPrecedence: 5000
  priorityLevelConfiguration: { name: tenants }
  distinguisherMethod: { type: ByUser }
  rules:
    - subjects: [{ kind: ServiceAccount, serviceAccount: { namespace: food-court, name: "*" } }]
      resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"] }]
---
apiVersion: v1
kind: Service
metadata: { name: cashiers }
spec:
  selector: { app: cashiers }
  ports: [{ port: 80, targetPort: 8080 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cashiers }
spec:
  replicas: 2
  selector: { matchLabels: { app: cashiers } }
  template:
    metadata: { labels: { app: cashiers } }
    spec:
      serviceAccountName: cashiers
      containers:
        - name: cashier
          image: course-cashier
          resources: { requests: { cpu: 500m } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: cashiers }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: cashiers }
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: customers }
spec:
  selector: { matchLabels: { app: customers } }
  template:
    metadata: { labels: { app: customers } }
    spec:
      containers:
        - { name: customers, image: course-crowd }
