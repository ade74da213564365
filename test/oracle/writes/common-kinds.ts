import { listOf, nonEmptyListOf, object, oneOf, someOf } from './arbitrary.ts';
import { conditions, type Kind, longGracePeriodSeconds, stringMap, word } from './kind.ts';

const base64 = oneOf('YQ==', 'Yg==', '');
const image = oneOf('web:1', 'web:2');
const labels = { app: 'web' };

const configMap: Kind = {
  name: 'ConfigMap',
  apiVersions: ['v1'],
  subresources: [],
  required: {},
  fields: object(
    { data: stringMap },
    { binaryData: someOf({ z: base64 }), immutable: oneOf(false, false, true), unknown: 1 },
    0.12,
  ),
};

const secret: Kind = {
  name: 'Secret',
  apiVersions: ['v1'],
  subresources: [],
  required: {},
  fields: someOf({
    data: someOf({ x: base64, y: base64 }),
    stringData: stringMap,
    type: oneOf('Opaque', 'Opaque', 'Opaque', '', 'example.com/token'),
  }),
};

const servicePort = (name: string, port: number) =>
  object({ name, port }, { protocol: oneOf('TCP', 'TCP', 'UDP'), targetPort: oneOf(0, 81, 'web') });

const service: Kind = {
  name: 'Service',
  apiVersions: ['v1'],
  subresources: ['status'],
  required: { spec: { ports: [{ name: 'http', port: 80 }] } },
  fields: object({
    spec: someOf(
      {
        ports: nonEmptyListOf(servicePort('http', 80), servicePort('dns', 53)),
        selector: stringMap,
        type: oneOf('ClusterIP', 'ClusterIP', 'NodePort', 'LoadBalancer'),
        sessionAffinity: oneOf('None', 'ClientIP', ''),
        publishNotReadyAddresses: oneOf(true, false),
        externalIPs: listOf('192.0.2.1', '192.0.2.2'),
      },
      0.3,
    ),
  }),
  status: object(
    { conditions },
    { loadBalancer: someOf({ ingress: listOf({ ip: '192.0.2.7' }) }) },
    0.25,
  ),
};

const container = (name: string) =>
  object(
    { name, image },
    {
      args: listOf('-a', '-b'),
      env: listOf(object({ name: 'X' }, { value: word }, 0.8), { name: 'Y', value: '' }),
      ports: listOf(object({ containerPort: 80 }, { protocol: 'TCP', name: 'web' }), {
        containerPort: 53,
        protocol: 'UDP',
      }),
      imagePullPolicy: oneOf('Always', 'IfNotPresent'),
      resources: someOf({ requests: someOf({ cpu: oneOf('100m', '0.1', 1), memory: '1Gi' }) }),
    },
    0.2,
  );

const podSpec = someOf(
  {
    containers: nonEmptyListOf(container('web'), container('log')),
    nodeSelector: stringMap,
    securityContext: someOf({ runAsUser: oneOf(0, 1000) }),
    terminationGracePeriodSeconds: oneOf(0, 30),
    volumes: listOf(oneOf({ name: 'v', emptyDir: {} }, { name: 'v', configMap: { name: 'c' } })),
  },
  0.35,
);

const containers = [{ name: 'web', image: 'web:1' }];

const deployment: Kind = {
  name: 'Deployment',
  apiVersions: ['apps/v1'],
  subresources: ['status', 'scale'],
  required: {
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  },
  fields: object({
    spec: someOf(
      {
        replicas: oneOf(0, 1, 2),
        paused: oneOf(true, false),
        minReadySeconds: oneOf(0, 5),
        strategy: oneOf(
          {},
          {},
          { type: 'Recreate' },
          { type: 'RollingUpdate' },
          { rollingUpdate: { maxSurge: 1 } },
        ),
        template: object(
          { spec: podSpec },
          { metadata: someOf({ annotations: stringMap, creationTimestamp: null }) },
        ),
      },
      0.4,
    ),
  }),
  status: someOf({ replicas: oneOf(0, 1, 2), observedGeneration: oneOf(0, 1), conditions }),
};

/** It has a node, so that it's deleted gracefully. */
const pod: Kind = {
  name: 'Pod',
  apiVersions: ['v1'],
  subresources: ['status'],
  required: {
    spec: {
      containers,
      nodeName: 'node',
      terminationGracePeriodSeconds: 2 * longGracePeriodSeconds,
    },
  },
  fields: object({
    spec: someOf(
      {
        containers: nonEmptyListOf(object({ name: 'web', image })),
        activeDeadlineSeconds: oneOf(60, 30),
        tolerations: listOf({ key: 'spot', operator: 'Exists' }),
      },
      0.3,
    ),
  }),
  status: someOf({ phase: oneOf('Pending', 'Running'), message: oneOf('a', ''), conditions }),
};

/** Deployments appear twice, because they have the most fields. */
export const commonKinds: readonly Kind[] = [
  configMap,
  secret,
  service,
  deployment,
  deployment,
  pod,
];
