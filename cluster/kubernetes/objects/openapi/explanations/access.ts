const roleRef =
  'The role to grant. This field is immutable: to change it, delete the binding and create a new one.';
const subjects = 'Who is granted the role.';

/**
 * `kubectl explain` descriptions for RBAC, certificates, Leases, RuntimeClasses and
 * PriorityClasses. See `../explain.ts` for the format.
 */
export const accessExplanations = {
  'rbac.authorization.k8s.io/v1.Role': {
    '': 'A set of permissions within a namespace. It has no effect until a RoleBinding grants it to someone.',
    rules:
      'The actions that are allowed. There are no deny rules: anything that no rule allows is denied.',
  },
  'rbac.authorization.k8s.io/v1.ClusterRole': {
    '': 'Like a Role, but it applies to the whole cluster or can be reused in several namespaces.',
    rules:
      'The actions that are allowed. There are no deny rules: anything that no rule allows is denied.',
    aggregationRule: 'Combines the rules of other ClusterRoles, selected by label.',
  },
  'rbac.authorization.k8s.io/v1.PolicyRule': {
    '': 'Allows a set of verbs on a set of resources.',
    verbs:
      'The allowed actions: `get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, or `*` for all.',
    apiGroups:
      'The API groups of the resources. The core group, which includes Pods and Services, is `""`.',
    resources: 'The resources, by plural name: `pods`, `deployments`, `pods/log`.',
    resourceNames:
      'Limits the rule to objects with these names. If omitted, it applies to all objects.',
    nonResourceURLs: 'Non-resource paths, such as `/healthz`. Only valid in ClusterRoles.',
  },
  'rbac.authorization.k8s.io/v1.RoleBinding': {
    '': 'Grants a Role or a ClusterRole to someone within one namespace.',
    roleRef: roleRef,
    subjects,
  },
  'rbac.authorization.k8s.io/v1.ClusterRoleBinding': {
    '': 'Grants a ClusterRole to someone across the whole cluster.',
    roleRef: roleRef,
    subjects,
  },
  'rbac.authorization.k8s.io/v1.Subject': {
    '': 'A user, a group or a ServiceAccount.',
    kind: '`User`, `Group` or `ServiceAccount`.',
    name: 'The name of the subject.',
    namespace: 'The namespace, if the subject is a ServiceAccount.',
  },
  'certificates.k8s.io/v1.CertificateSigningRequest': {
    '': 'A request for a certificate. Once you approve it with `kubectl certificate approve`, the signer writes the certificate to the status.',
  },
  'certificates.k8s.io/v1.CertificateSigningRequestSpec': {
    '': 'Who is requesting what. This field is immutable.',
    request: 'The output of `openssl req -new`, base64-encoded.',
    signerName:
      'The signer to use. `kubernetes.io/kube-apiserver-client` signs the certificates that users log in with.',
    usages: 'What the certificate is for. Use `client auth` for logging in.',
    expirationSeconds:
      'How long the certificate should be valid. The minimum is 600 (ten minutes).',
    username: 'The requesting user. Set by the apiserver.',
    groups: "The requesting user's groups. Set by the apiserver.",
  },
  'coordination.k8s.io/v1.Lease': {
    '': "A lock that expires. Programs use Leases to elect a leader, and kubelets use them to show that they're alive.",
  },
  'coordination.k8s.io/v1.LeaseSpec': {
    '': 'Who holds the lock, and for how long.',
    holderIdentity: 'Who holds the lock.',
    leaseDurationSeconds: 'How long the lock stays valid after each renewal.',
    renewTime: 'When the lock was last renewed.',
    leaseTransitions: 'How many times the lock has changed holders.',
  },
  'node.k8s.io/v1.RuntimeClass': {
    '': 'A runtime configuration for containers, such as a sandbox with its own kernel. Pods select it with `runtimeClassName`.',
    handler: "The name of this configuration in the node's container runtime.",
    overhead: 'The resources that the runtime itself needs for each Pod.',
    scheduling: 'Which nodes support this runtime.',
  },
  'node.k8s.io/v1.Overhead': {
    '': 'The resources that a Pod needs on top of its containers.',
    podFixed: 'The extra CPU and memory that each Pod needs.',
  },
  'node.k8s.io/v1.Scheduling': {
    '': 'Which nodes can run Pods that use a RuntimeClass.',
    nodeSelector: 'Labels that a node must have.',
    tolerations: 'Taints on those nodes that the Pods tolerate.',
  },
  'scheduling.k8s.io/v1.PriorityClass': {
    '': "Defines a Pod priority. When there's no room, lower-priority Pods are preempted.",
    value: 'The higher the value, the higher the priority.',
    globalDefault: "Whether this class is the default for Pods that don't specify one.",
    preemptionPolicy: 'With `Never`, Pods in this class wait instead of preempting other Pods.',
    description: 'When to use this class.',
  },
  'rbac.authorization.k8s.io/v1.RoleRef': {
    '': 'The role that a binding grants.',
    apiGroup: 'Always `rbac.authorization.k8s.io`.',
    kind: '`Role` or `ClusterRole`.',
    name: 'The name of the role.',
  },
} as const;
