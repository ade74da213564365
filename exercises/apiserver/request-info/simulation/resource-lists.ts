import type { APIResource, APIResourceList } from 'course/kit';

const readVerbs = ['get', 'list', 'watch'];
const allVerbs = [...readVerbs, 'create', 'update', 'patch', 'delete', 'deletecollection'];
const subresourceVerbs = ['get', 'patch', 'update'];

function createRow(name: string, kind: string, overrides: Partial<APIResource> = {}): APIResource {
  const singularName = name.includes('/') ? '' : kind.toLowerCase();
  return { name, singularName, kind, namespaced: true, verbs: allVerbs, ...overrides };
}

/** The resource table: a small subset of an apiserver's discovery data. */
export const resourceLists: readonly APIResourceList[] = [
  {
    groupVersion: 'v1',
    resources: [
      createRow('namespaces', 'Namespace', {
        shortNames: ['ns'],
        namespaced: false,
        verbs: allVerbs.filter((verb) => verb !== 'deletecollection'),
      }),
      createRow('namespaces/status', 'Namespace', { namespaced: false, verbs: subresourceVerbs }),
      createRow('nodes', 'Node', { shortNames: ['no'], namespaced: false }),
      createRow('pods', 'Pod', { shortNames: ['po'] }),
      createRow('pods/log', 'Pod', { verbs: ['get'] }),
    ],
  },
  {
    groupVersion: 'apps/v1',
    resources: [
      createRow('deployments', 'Deployment', { shortNames: ['deploy'] }),
      createRow('deployments/scale', 'Scale', { verbs: subresourceVerbs }),
    ],
  },
];
