// The objects that the `writes` rows send. Each has a keyed list, which is the costly part to merge.

function createEnv(items: number): object[] {
  return Array.from({ length: items }, (_, i) => ({ name: `SETTING_${i}`, value: `value ${i}` }));
}

export function createDeployment(name: string, items: number, replicas: number): object {
  const labels = { app: name };
  const containers = [
    { name: 'web', image: 'web', ports: [{ containerPort: 80 }], env: createEnv(items) },
  ];
  const template = { metadata: { labels }, spec: { containers } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, labels }, spec };
}

export function createWidget(name: string, items: number, replicas: number): object {
  const spec = { replicas, env: createEnv(items) };
  return { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name }, spec };
}

const replicas = { type: 'integer' };
const env = {
  type: 'array',
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': ['name'],
  items: {
    type: 'object',
    required: ['name'],
    properties: { name: { type: 'string' }, value: { type: 'string' } },
  },
};
const openAPIV3Schema = {
  type: 'object',
  properties: {
    spec: { type: 'object', properties: { replicas, env } },
    status: { type: 'object', properties: { replicas } },
  },
};

export const widgetCrd: object = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema },
        subresources: { status: {} },
      },
    ],
  },
};
