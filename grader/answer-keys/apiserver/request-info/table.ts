import type { APIResource, APIResourceList } from 'course/kit';

/** Builds an APIResource, which is one row of the apiserver's discovery table. */
export function createRow(
  name: string,
  kind: string,
  overrides: Partial<APIResource> = {},
): APIResource {
  const singularName = name.includes('/') ? '' : kind.toLowerCase();
  return { name, singularName, kind, namespaced: true, verbs: ['get'], ...overrides };
}

/**
 * The discovery table of a small apiserver: core resources, Deployments, Pod metrics and a custom
 * resource.
 */
export const lists: readonly APIResourceList[] = [
  {
    groupVersion: 'v1',
    resources: [
      createRow('namespaces', 'Namespace', { shortNames: ['ns'], namespaced: false }),
      createRow('nodes', 'Node', { shortNames: ['no'], namespaced: false }),
      createRow('nodes/status', 'Node', { namespaced: false }),
      createRow('pods/eviction', 'Eviction', { verbs: ['create'] }),
      createRow('pods/log', 'Pod'),
      createRow('pods', 'Pod', { shortNames: ['po'], verbs: ['get', 'list', 'watch'] }),
      createRow('secrets', 'Secret'),
    ],
  },
  {
    groupVersion: 'apps/v1',
    resources: [
      createRow('deployments', 'Deployment', { shortNames: ['deploy'] }),
      createRow('deployments/scale', 'Scale'),
    ],
  },
  {
    groupVersion: 'metrics.k8s.io/v1beta1',
    resources: [createRow('pods', 'PodMetrics', { singularName: '' })],
  },
  {
    groupVersion: 'v1.example/v1',
    resources: [createRow('pods', 'Pod', { shortNames: ['po', 'whale'] })],
  },
];
