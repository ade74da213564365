import {
  base64,
  type Container,
  type Pod,
  type PodSecurityContext,
  type PodSpec,
} from 'course/kit';
import { expect, it } from 'vitest';
import { ContainerPreparer } from './container-preparer.ts';
import type { ContainerSources } from './sources.ts';

const sources: ContainerSources = {
  configMap: (namespace, name) =>
    namespace === 'shop' && name === 'settings'
      ? { data: { COLOR: 'red', 'app.conf': 'port 80' } }
      : undefined,
  secret: (_namespace, name) =>
    name === 'login' ? { data: { password: base64('geheim') } } : undefined,
  claim: (_namespace, name) =>
    name === 'lost' ? undefined : { status: { phase: name === 'data' ? 'Bound' : 'Pending' } },
  services: () => [
    createService('shop', 'my-db', '10.96.0.9'),
    createService('other', 'far', '10.96.0.8'),
    createService('default', 'kubernetes', '10.96.0.1'),
    createService('shop', 'headless', 'None'),
  ],
  allocatable: () => ({ cpu: '4', memory: '8Gi' }),
  apiAccess: () => ({ token: 'a.b.c', ca: 'PEM' }),
};

function createService(namespace: string, name: string, clusterIP: string) {
  return { metadata: { namespace, name }, spec: { clusterIP, ports: [{ port: 5432 }] } };
}

function createPod(container: Partial<Container>, spec: Partial<PodSpec> = {}): Pod {
  return {
    metadata: { namespace: 'shop', name: 'web', labels: { b: '2', a: 'x "y"' } },
    spec: { containers: [{ name: 'app', ...container }], ...spec },
    status: { podIP: '127.244.1.7', hostIP: '127.0.0.1' },
  };
}

function prepare(container: Partial<Container>, spec: Partial<PodSpec> = {}) {
  const pod = createPod(container, spec);
  const prepared = new ContainerPreparer(sources).prepare(pod, pod.spec!.containers[0]!);
  const env = Object.fromEntries(prepared.container.env!.map(({ name, value }) => [name, value]));
  return { ...prepared, env };
}

it('resolves variables from literals, Pod fields, limits, ConfigMaps and Secrets', () => {
  const { env } = prepare({
    resources: { limits: { cpu: '1500m' } },
    envFrom: [{ configMapRef: { name: 'settings' }, prefix: 'SET_' }],
    env: [
      { name: 'PLAIN', value: 'yes' },
      { name: 'NAME', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      { name: 'LABEL', valueFrom: { fieldRef: { fieldPath: "metadata.labels['b']" } } },
      { name: 'CPU', valueFrom: { resourceFieldRef: { resource: 'limits.cpu' } } },
      {
        name: 'MEMORY',
        valueFrom: { resourceFieldRef: { resource: 'limits.memory', divisor: '1Mi' } },
      },
      { name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'settings', key: 'COLOR' } } },
      { name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } },
      {
        name: 'MAYBE',
        valueFrom: { secretKeyRef: { name: 'nobody', key: 'nothing', optional: true } },
      },
    ],
  });
  expect(env).toMatchObject({
    PLAIN: 'yes',
    NAME: 'web',
    IP: '127.244.1.7',
    LABEL: '2',
    CPU: '2',
    MEMORY: '8192',
    COLOR: 'red',
    PASSWORD: 'geheim',
    SET_COLOR: 'red',
  });
  expect(env).not.toHaveProperty('MAYBE');
});

it('adds variables for the apiserver and the Services in the Pod’s namespace', () => {
  const { env } = prepare({});
  expect(env).toMatchObject({
    MY_DB_SERVICE_HOST: '10.96.0.9',
    MY_DB_SERVICE_PORT: '5432',
    MY_DB_PORT_5432_TCP_ADDR: '10.96.0.9',
    KUBERNETES_SERVICE_HOST: '10.96.0.1',
  });
  expect(Object.keys(env).filter((name) => /FAR|HEADLESS/.test(name))).toEqual([]);
  expect(prepare({}, { enableServiceLinks: false }).env).not.toHaveProperty('MY_DB_SERVICE_HOST');
});

it('expands references in variables, but leaves the command for the machine to expand', () => {
  const { container, env } = prepare({
    env: [
      { name: 'HOST', value: 'db' },
      { name: 'URL', value: 'http://$(HOST):$(MY_DB_SERVICE_PORT)/$(NOWHERE)?$$(HOST)' },
    ],
    command: ['serve', '$(URL)'],
  });
  expect(env.URL).toBe('http://db:5432/$(NOWHERE)?$(HOST)');
  expect(container.command).toEqual(['serve', '$(URL)']);
});

it('turns volumes into files and shared directories', () => {
  const { mounts } = prepare(
    {
      volumeMounts: [
        { name: 'config', mountPath: '/etc/app' },
        { name: 'config', mountPath: '/etc/one.conf', subPath: 'app.conf' },
        { name: 'mixed', mountPath: '/mixed/' },
        { name: 'scratch', mountPath: '/tmp/shared' },
      ],
    },
    {
      automountServiceAccountToken: false,
      volumes: [
        { name: 'config', configMap: { name: 'settings' } },
        { name: 'scratch', emptyDir: {} },
        {
          name: 'mixed',
          projected: {
            sources: [
              { secret: { name: 'login', items: [{ key: 'password', path: 'deep/pw' }] } },
              {
                downwardAPI: {
                  items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }],
                },
              },
              { serviceAccountToken: { path: 'token' } },
            ],
          },
        },
      ],
    },
  );
  expect(Object.fromEntries(mounts.files.map(({ path, text }) => [path, text]))).toEqual({
    '/etc/app/COLOR': 'red',
    '/etc/app/app.conf': 'port 80',
    '/etc/one.conf': 'port 80',
    '/mixed/deep/pw': 'geheim',
    '/mixed/labels': 'a="x \\"y\\""\nb="2"',
    '/mixed/token': 'a.b.c',
  });
  expect(mounts.shared).toEqual({ '/tmp/shared': 'scratch' });
});

it('mounts a service account token unless the Pod opts out', () => {
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  expect(prepare({}).mounts.files).toContainEqual({ path: `${folder}/token`, text: 'a.b.c' });
  expect(prepare({}, { automountServiceAccountToken: false }).mounts.files).toEqual([]);
});

it.each([
  [{ envFrom: [{ configMapRef: { name: 'nobody' } }] }, 'configmap "nobody" not found'],
  [
    { env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'login', key: 'user' } } }] },
    "couldn't find key user in Secret shop/login",
  ],
])('reports a variable’s missing source: %j', (container, message) => {
  expect(() => prepare(container)).toThrow(message);
});

it.each([
  [{ secret: { secretName: 'nobody' } }, 'secret "nobody" not found'],
  [
    { configMap: { name: 'settings', items: [{ key: 'no', path: 'no' }] } },
    'configmap references non-existent config key: no',
  ],
  [{ nfs: { server: 'a', path: '/' } }, 'this cluster does not support this volume type'],
])('reports which volume can’t be set up: %j', (volume, message) => {
  const pod = createPod({}, { volumes: [{ name: 'data', ...volume }] });
  expect(() => new ContainerPreparer(sources).checkVolumes(pod)).toThrow(
    `MountVolume.SetUp failed for volume "data" : ${message}`,
  );
});

it('mounts a claim as a directory only once it’s bound', () => {
  const mount = (claimName: string) => {
    const volumes = [{ name: 'www', persistentVolumeClaim: { claimName } }];
    return prepare({ volumeMounts: [{ name: 'www', mountPath: '/www' }] }, { volumes }).mounts
      .shared;
  };
  expect(mount('data')).toEqual({ '/www': 'www' });
  expect(() => mount('later')).toThrow('PVC "later" is not bound to a volume yet');
  expect(() => mount('lost')).toThrow('persistentvolumeclaim "lost" not found');
});

const sharedDirsFor = (mount: object, env: Container['env'] = []) =>
  prepare(
    { env, volumeMounts: [{ name: 'v', mountPath: '/data', ...mount }] },
    { volumes: [{ name: 'v', emptyDir: {} }], automountServiceAccountToken: false },
  ).mounts.shared;

it('expands variables in subPathExpr and normalizes subPath', () => {
  const env = [{ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }];
  expect(sharedDirsFor({ subPathExpr: 'logs/$(POD)' }, env)).toEqual({ '/data': 'v/logs/web' });
  expect(sharedDirsFor({ subPath: './a//b/' })).toEqual({ '/data': 'v/a/b' });
});

// The messages match kubernetes pkg/kubelet/kubelet_pods.go.
it.each([
  ['$(UP)', "unable to provision SubPath `..`: must not contain '..'"],
  ['a/$(UP)/b', "unable to provision SubPath `a/../b`: must not contain '..'"],
  ['..', "unable to provision SubPath `..`: must not contain '..'"],
  ['$(ROOT)etc', 'error SubPath `/etc` must not be an absolute path'],
  ['$(NONE)/$(EMPTY)', 'missing value for EMPTY, NONE'],
])(
  'rejects a subPathExpr that escapes the volume or has missing values: %s',
  (subPathExpr, message) => {
    const env = [
      { name: 'UP', value: '..' },
      { name: 'ROOT', value: '/' },
      { name: 'EMPTY', value: '' },
    ];
    expect(() => sharedDirsFor({ subPathExpr }, env)).toThrow(message);
  },
);

it('keeps a mount path inside the container’s root', () => {
  expect(sharedDirsFor({ mountPath: '/a/../../../b/' })).toEqual({ '/b': 'v' });
  expect(sharedDirsFor({ mountPath: 'c/./d' })).toEqual({ '/c/d': 'v' });
});

it('rejects a file path outside the volume, even if the apiserver didn’t validate it', () => {
  const configMap = { name: 'settings', items: [{ key: 'COLOR', path: '../x' }] };
  const pod = createPod({}, { volumes: [{ name: 'v', configMap }] });
  expect(() => new ContainerPreparer(sources).checkVolumes(pod)).toThrow(
    'MountVolume.SetUp failed for volume "v" : invalid path: must not contain \'..\': ../x',
  );
});

it('supports binary files, and makes all files readable by the Pod’s fsGroup', () => {
  const secret = { data: { text: base64('a'), bytes: '3sr+' } };
  const pod = createPod(
    { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    {
      automountServiceAccountToken: false,
      securityContext: { runAsUser: 1000, fsGroup: 2000 },
      volumes: [{ name: 'v', secret: { secretName: 'any', defaultMode: 0o400 } }],
    },
  );
  const preparer = new ContainerPreparer({ ...sources, secret: () => secret });
  const { mounts, container } = preparer.prepare(pod, pod.spec!.containers[0]!);
  expect(mounts.files).toEqual([
    { path: '/v/text', text: 'a', mode: 0o440 },
    { path: '/v/bytes', text: '3sr+', encoding: 'base64', mode: 0o440 },
  ]);
  expect(container.securityContext).toEqual({ runAsUser: 1000, runAsGroup: 2000 });
});

it('restricts a token to the Pod’s user or fsGroup', () => {
  const modeFor = (securityContext: PodSecurityContext) => {
    const projected = { sources: [{ serviceAccountToken: { path: 'token' } }], defaultMode: 0o644 };
    const pod = createPod(
      { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
      { securityContext, volumes: [{ name: 'v', projected }] },
    );
    return new ContainerPreparer(sources).prepare(pod, pod.spec!.containers[0]!).mounts.files[0]
      ?.mode;
  };
  expect(modeFor({})).toBe(0o644);
  expect(modeFor({ runAsUser: 1000 })).toBe(0o600);
  expect(modeFor({ fsGroup: 2000 })).toBe(0o640);
  expect(modeFor({ runAsUser: 0 })).toBe(0o600);
  expect(modeFor({ fsGroup: 0 })).toBe(0o640);
});

it('uses the image’s user to satisfy runAsNonRoot', () => {
  const userOf = (image: string) =>
    prepare({ image }, { securityContext: { runAsNonRoot: true } }).container.securityContext;
  expect(userOf('nginxinc/nginx-unprivileged:1.27')).toMatchObject({ runAsUser: 101 });
  expect(userOf('bitnamilegacy/nginx')).toMatchObject({ runAsUser: 1001 });
  expect(userOf('cgr.dev/chainguard/nginx')).toMatchObject({ runAsUser: 65532 });
  expect(userOf('nginx:1.27')).toEqual({ runAsNonRoot: true });
});

it('refreshes a volume even if another volume’s source is gone', () => {
  const volumeMounts = ['lost', 'kept'].map((name) => ({ name, mountPath: `/${name}` }));
  const subPathMount = { name: 'kept', mountPath: '/part', subPath: 'COLOR' };
  const pod = createPod(
    {
      volumeMounts: [...volumeMounts, subPathMount],
      envFrom: [{ configMapRef: { name: 'nobody' } }],
    },
    {
      volumes: [
        { name: 'lost', configMap: { name: 'nobody' } },
        { name: 'kept', configMap: { name: 'settings', items: [{ key: 'COLOR', path: 'c' }] } },
      ],
    },
  );
  expect(new ContainerPreparer(sources).refreshFiles(pod, pod.spec!.containers[0]!)).toEqual({
    folders: ['/kept'],
    files: [{ path: '/kept/c', text: 'red' }],
  });
});
