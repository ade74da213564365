/** Directories of Kubernetes' `staging/` that are published as separate repositories. */
const stagingRepositories = [
  'api',
  'apiextensions-apiserver',
  'apimachinery',
  'apiserver',
  'cli-runtime',
  'client-go',
  'cloud-provider',
  'cluster-bootstrap',
  'component-base',
  'component-helpers',
  'controller-manager',
  'cri-api',
  'kubectl',
  'sample-controller',
];

/** The release of each project that the course describes, keyed by GitHub repository. */
export const upstreamTags: Readonly<Record<string, string>> = {
  ...Object.fromEntries(stagingRepositories.map((name) => [`kubernetes/${name}`, 'v0.32.0'])),
  'containerd/containerd': 'v2.0.0',
  'coredns/coredns': 'v1.11.3',
  'distribution/reference': 'v0.6.0',
  'etcd-io/etcd': 'v3.4.23',
  'fluent/fluentd': 'v1.19.0',
  'helm/helm': 'v4.2.0',
  'kubernetes-sigs/controller-runtime': 'v0.20.0',
  'kubernetes-sigs/gateway-api': 'v1.6.1',
  'kubernetes/dynamic-resource-allocation': 'v0.34.3',
  'kubernetes/ingress-nginx': 'controller-v1.15.1',
  'kubernetes/kubernetes': 'v1.32.0',
  'torvalds/linux': 'v6.6',
};
