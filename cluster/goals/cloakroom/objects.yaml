apiVersion: v1
kind: Namespace
metadata: { name: lost-property }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: bot }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: bot }
rules:
  - { verbs: [get], apiGroups: [""], resources: [configmaps, pods] }
  - { verbs: [patch], apiGroups: [apps], resources: [deployments] }
  - { verbs: [delete], apiGroups: [""], resources: [jobs] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: bot }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: bot }
subjects: [{ kind: ServiceAccount, name: bot, namespace: cloakroom }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: tickets }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: rail }
spec:
  replicas: 0
  selector: { matchLabels: { app: rail } }
  template:
    metadata: { labels: { app: rail } }
    spec:
      containers: [{ name: rail, image: pause }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: bot }
spec:
  selector: { matchLabels: { app: bot } }
  template:
    metadata: { labels: { app: bot } }
    spec:
      serviceAccountName: bot
      containers:
        - name: bot
          image: course-bot
          volumeMounts:
            - { name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount }
      volumes:
        - name: account
          projected:
            sources:
              - serviceAccountToken: { path: token, audience: cloakroom }
              - configMap: { name: kube-root-ca.crt }
              - downwardAPI:
                  items: [{ path: namespace, fieldRef: { fieldPath: metadata.namespace } }]
