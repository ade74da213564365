// The cluster's public API, which the story and the daemon import as `#cluster`.

export { bindRole } from './apiserver/bootstrap-policy.ts';
export * from './cluster.ts';
export { KubeProxy } from './components/kube-proxy/kube-proxy.ts';
export * from './components/kubelet/kubelet.ts';
export { groupSubject } from './components/roles.ts';
export * from './etcd/unavailable-error.ts';
export type { WriteNarration } from './events/narrate-writes.ts';
export * from './part-names.ts';
export type * from './parts.ts';
