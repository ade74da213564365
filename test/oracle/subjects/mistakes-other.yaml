manifest: { apiVersion: v1, kind: ConfigMap, metadata: { name: settings }, data: { a: b } }
vary: []
cases:
  a boolean value: { create: { data.debug: true } }
  a path as key: { create: { data: { conf/app.ini: a } } }
  thaw: { given: { immutable: true }, request: PATCH $object, body: { immutable: null } }
  label a frozen one: { given: { immutable: true }, request: PATCH $object, body: { metadata: { labels: { a: b } } } }
  rename: { request: PATCH $object, body: { metadata: { name: other } } }
  a finalizer while it goes: { given: { metadata.finalizers: [example.com/a] }, before: [{ request: DELETE $object }], request: PATCH $object, body: { metadata: { finalizers: [example.com/b] } } }
  a Secret in plain text:
    request: POST /api/v1/namespaces/$namespace/secrets?dryRun=All
    body: { apiVersion: v1, kind: Secret, metadata: { name: sample }, data: { password: hunter2 } }
  a Secret with a line break:
    request: POST /api/v1/namespaces/$namespace/secrets?dryRun=All
    body: { apiVersion: v1, kind: Secret, metadata: { name: sample }, data: { a: "YWJj\nZGVm\n" }, stringData: { b: ü } }
  a TLS Secret with other keys:
    request: POST /api/v1/namespaces/$namespace/secrets?dryRun=All
    body: { apiVersion: v1, kind: Secret, metadata: { name: sample }, type: kubernetes.io/tls, stringData: { cert: a, key: b } }
  a TLS Secret without PEM:
    request: POST /api/v1/namespaces/$namespace/secrets?dryRun=All
    body: { apiVersion: v1, kind: Secret, metadata: { name: sample }, type: kubernetes.io/tls, stringData: { tls.crt: a, tls.key: b } }
  a Secret of type generic:
    request: POST /api/v1/namespaces/$namespace/secrets?dryRun=All
    body: { apiVersion: v1, kind: Secret, metadata: { name: sample }, type: generic }
  a claim in short words:
    request: POST /api/v1/namespaces/$namespace/persistentvolumeclaims?dryRun=All
    body: { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: sample }, spec: { storageClassName: '', accessModes: [RWO], resources: { requests: { storage: 1Gi } } } }
  a claim of millibytes:
    request: POST /api/v1/namespaces/$namespace/persistentvolumeclaims?dryRun=All
    body: { apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: sample }, spec: { storageClassName: a, accessModes: [ReadWriteOnce], resources: { requests: { storage: 500m } } } }
  a volume to recycle:
    request: POST /api/v1/persistentvolumes?dryRun=All
    body: { apiVersion: v1, kind: PersistentVolume, metadata: { name: sample }, spec: { capacity: { storage: 1.5Gi }, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Recycle, hostPath: { path: /data } } }
  a local volume without a node:
    request: POST /api/v1/persistentvolumes?dryRun=All
    body: { apiVersion: v1, kind: PersistentVolume, metadata: { name: sample }, spec: { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], local: { path: /data } } }
  an Ingress of the old form:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/ingresses?dryRun=All
    body: { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: sample }, spec: { ingressClassName: a, rules: [{ http: { paths: [{ path: /, backend: { serviceName: a, servicePort: 80 } }] } }] } }
  a host with a port:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/ingresses?dryRun=All
    body: { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: sample }, spec: { ingressClassName: a, rules: [{ host: 'a.com:80' }] } }
  the class as annotation:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/ingresses?dryRun=All
    body: { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: sample, annotations: { kubernetes.io/ingress.class: nginx } }, spec: { rules: [{ host: a.com }] } }
  a policy with an empty egress:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies?dryRun=All
    body: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: sample }, spec: { podSelector: {}, egress: [] } }
  an address without a mask:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies?dryRun=All
    body: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: sample }, spec: { egress: [{ to: [{ ipBlock: { cidr: 10.0.0.1 } }], ports: [{ port: 53 }] }] } }
  a block with host bits:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies?dryRun=All
    body: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: sample }, spec: { egress: [{ to: [{ ipBlock: { cidr: 10.0.0.1/24 } }] }] } }
  an empty peer:
    request: POST /apis/networking.k8s.io/v1/namespaces/$namespace/networkpolicies?dryRun=All
    body: { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: sample }, spec: { ingress: [{ from: [{}] }] } }
  a Role without groups:
    request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/roles?dryRun=All
    body: { apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: { name: sample }, rules: [{ resources: [pods], verbs: [get] }] }
  a binding without groups:
    request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/rolebindings?dryRun=All
    body: { apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: { name: sample }, roleRef: { kind: Role, name: a }, subjects: [{ kind: User, name: a }, { kind: ServiceAccount, name: b }] }
  an account in the wrong group:
    request: POST /apis/rbac.authorization.k8s.io/v1/namespaces/$namespace/rolebindings?dryRun=All
    body: { apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: { name: sample }, roleRef: { kind: Role, name: a }, subjects: [{ kind: ServiceAccount, name: b, apiGroup: rbac.authorization.k8s.io }] }
  a Role for the cluster:
    request: POST /apis/rbac.authorization.k8s.io/v1/clusterrolebindings?dryRun=All
    body: { apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: { name: sample }, roleRef: { kind: Role, name: a }, subjects: [{ kind: ServiceAccount, name: b }] }
  an autoscaler with half a behavior:
    request: POST /apis/autoscaling/v2/namespaces/$namespace/horizontalpodautoscalers?dryRun=All
    body: { apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: sample }, spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: a }, maxReplicas: 3, behavior: { scaleDown: { stabilizationWindowSeconds: 30 } } } }
  an autoscaler down to none:
    request: POST /apis/autoscaling/v2/namespaces/$namespace/horizontalpodautoscalers?dryRun=All
    body: { apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: sample }, spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: a }, maxReplicas: 3, minReplicas: 0 } }
  an autoscaler of the old form:
    request: POST /apis/autoscaling/v2/namespaces/$namespace/horizontalpodautoscalers?dryRun=All
    body: { apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: sample }, spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: a }, maxReplicas: 3, targetCPUUtilizationPercentage: 50 } }
  a budget with both:
    request: POST /apis/policy/v1/namespaces/$namespace/poddisruptionbudgets?dryRun=All
    body: { apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: { name: sample }, spec: { minAvailable: 1, maxUnavailable: 150% } }
  a quota of deployments:
    request: POST /api/v1/namespaces/$namespace/resourcequotas?dryRun=All
    body: { apiVersion: v1, kind: ResourceQuota, metadata: { name: sample }, spec: { hard: { deployments: 2 } } }
  a quota with more requests than limits:
    request: POST /api/v1/namespaces/$namespace/resourcequotas?dryRun=All
    body: { apiVersion: v1, kind: ResourceQuota, metadata: { name: sample }, spec: { hard: { requests.cpu: 2, limits.cpu: 1 } } }
  a range with only a max:
    request: POST /api/v1/namespaces/$namespace/limitranges?dryRun=All
    body: { apiVersion: v1, kind: LimitRange, metadata: { name: sample }, spec: { limits: [{ type: Container, max: { cpu: 1 }, min: { memory: 1Mi } }] } }
  a wrong level of security:
    request: POST /api/v1/namespaces?dryRun=All
    body: { apiVersion: v1, kind: Namespace, metadata: { name: sample, labels: { pod-security.kubernetes.io/enforce: strict } } }
  a wrong mode of security:
    request: POST /api/v1/namespaces?dryRun=All
    body: { apiVersion: v1, kind: Namespace, metadata: { name: sample, labels: { pod-security.kubernetes.io/enforced: baseline } } }
  a priority too high:
    request: POST /apis/scheduling.k8s.io/v1/priorityclasses?dryRun=All
    body: { apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: { name: sample }, value: 2000000000 }
  a DaemonSet with replicas:
    request: POST /apis/apps/v1/namespaces/$namespace/daemonsets?dryRun=All
    body: { apiVersion: apps/v1, kind: DaemonSet, metadata: { name: sample }, spec: { replicas: 2, updateStrategy: { rollingUpdate: { maxSurge: 1 } }, selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: { containers: [{ name: a, image: a }] } } } }
