import {
  base64,
  type Container,
  type Pod,
  type PodSecurityContext,
  type PodSpec,
} from 'course/kit';
import { expect, it } from 'vitest';
import { ContainerPreparer } from './container-preparer.ts';
import type { Sources } from './sources.ts';

const sources: Sources = {
  configMap: (namespace, name) =>
    namespace === 'shop' && name === 'settings'
      ? { data: { COLOR: 'red', 'app.conf': 'port 80' } }
      : undefined,
  secret: (_namespace, name) =>
    name === 'login' ? { data: { password: base64('geheim') } } : undefined,
  claim: (_namespace, name) =>
    name === 'lost' ? undefined : { status: { phase: name === 'data' ? 'Bound' : 'Pending' } },
  services: () => [
    serviceOf('shop', 'my-db', '10.96.0.9'),
    serviceOf('other', 'far', '10.96.0.8'),
    serviceOf('default', 'kubernetes', '10.96.0.1'),
    serviceOf('shop', 'headless', 'None'),
  ],
  allocatable: () => ({ cpu: '4', memory: '8Gi' }),
  apiAccess: () => ({ token: 'a.b.c', ca: 'PEM' }),
};

function serviceOf(namespace: string, name: string, clusterIP: string) {
  return { metadata: { namespace, name }, spec: { clusterIP, ports: [{ port: 5432 }] } };
}

function podOf(container: Partial<Container>, spec: Partial<PodSpec> = {}): Pod {
  return {
    metadata: { namespace: 'shop', name: 'web', labels: { b: '2', a: 'x "y"' } },
    spec: { containers: [{ name: 'app', ...container }], ...spec },
    status: { podIP: '127.244.1.7', hostIP: '127.0.0.1' },
  };
}

function dress(container: Partial<Container>, spec: Partial<PodSpec> = {}) {
  const pod = podOf(container, spec);
  const dressed = new ContainerPreparer(sources).dress(pod, pod.spec!.containers[0]!);
  const env = Object.fromEntries(dressed.container.env!.map(({ name, value }) => [name, value]));
  return { ...dressed, env };
}

it('variables come from plain values, the Pod, its limits, ConfigMaps and Secrets', () => {
  const { env } = dress({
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

it('a container finds the Services of its namespace, and the apiserver', () => {
  const { env } = dress({});
  expect(env).toMatchObject({
    MY_DB_SERVICE_HOST: '10.96.0.9',
    MY_DB_SERVICE_PORT: '5432',
    MY_DB_PORT_5432_TCP_ADDR: '10.96.0.9',
    KUBERNETES_SERVICE_HOST: '10.96.0.1',
  });
  expect(Object.keys(env).filter((name) => /FAR|HEADLESS/.test(name))).toEqual([]);
  expect(dress({}, { enableServiceLinks: false }).env).not.toHaveProperty('MY_DB_SERVICE_HOST');
});

it('variables stand for their values in others; the command is left to the machine', () => {
  const { container, env } = dress({
    env: [
      { name: 'HOST', value: 'db' },
      { name: 'URL', value: 'http://$(HOST):$(MY_DB_SERVICE_PORT)/$(NOWHERE)?$$(HOST)' },
    ],
    command: ['serve', '$(URL)'],
  });
  expect(env.URL).toBe('http://db:5432/$(NOWHERE)?$(HOST)');
  expect(container.command).toEqual(['serve', '$(URL)']);
});

it('volumes become files and shared folders', () => {
  const { outfit } = dress(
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
  expect(Object.fromEntries(outfit.files.map(({ path, text }) => [path, text]))).toEqual({
    '/etc/app/COLOR': 'red',
    '/etc/app/app.conf': 'port 80',
    '/etc/one.conf': 'port 80',
    '/mixed/deep/pw': 'geheim',
    '/mixed/labels': 'a="x \\"y\\""\nb="2"',
    '/mixed/token': 'a.b.c',
  });
  expect(outfit.shared).toEqual({ '/tmp/shared': 'scratch' });
});

it('a container gets a token for the apiserver, unless it does not want one', () => {
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  expect(dress({}).outfit.files).toContainEqual({ path: `${folder}/token`, text: 'a.b.c' });
  expect(dress({}, { automountServiceAccountToken: false }).outfit.files).toEqual([]);
});

it.each([
  [{ envFrom: [{ configMapRef: { name: 'nobody' } }] }, 'configmap "nobody" not found'],
  [
    { env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 'login', key: 'user' } } }] },
    "couldn't find key user in Secret shop/login",
  ],
])('a container says which source it lacks: %j', (container, message) => {
  expect(() => dress(container)).toThrow(message);
});

it.each([
  [{ secret: { secretName: 'nobody' } }, 'secret "nobody" not found'],
  [
    { configMap: { name: 'settings', items: [{ key: 'no', path: 'no' }] } },
    'configmap references non-existent config key: no',
  ],
  [{ nfs: { server: 'a', path: '/' } }, 'this cluster does not support this volume type'],
])('a Pod says which volume cannot be filled: %j', (volume, message) => {
  const pod = podOf({}, { volumes: [{ name: 'data', ...volume }] });
  expect(() => new ContainerPreparer(sources).checkVolumes(pod)).toThrow(
    `MountVolume.SetUp failed for volume "data" : ${message}`,
  );
});

it('a Pod with a claim waits until the claim has a volume, and gets a folder', () => {
  const mount = (claimName: string) => {
    const volumes = [{ name: 'www', persistentVolumeClaim: { claimName } }];
    return dress({ volumeMounts: [{ name: 'www', mountPath: '/www' }] }, { volumes }).outfit.shared;
  };
  expect(mount('data')).toEqual({ '/www': 'www' });
  expect(() => mount('later')).toThrow('PVC "later" is not bound to a volume yet');
  expect(() => mount('lost')).toThrow('persistentvolumeclaim "lost" not found');
});

const mountOf = (mount: object, env: Container['env'] = []) =>
  dress(
    { env, volumeMounts: [{ name: 'v', mountPath: '/data', ...mount }] },
    { volumes: [{ name: 'v', emptyDir: {} }], automountServiceAccountToken: false },
  ).outfit.shared;

it('a part of a volume can be named by variables', () => {
  const env = [{ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }];
  expect(mountOf({ subPathExpr: 'logs/$(POD)' }, env)).toEqual({ '/data': 'v/logs/web' });
  expect(mountOf({ subPath: './a//b/' })).toEqual({ '/data': 'v/a/b' });
});

// The texts are those of kubernetes pkg/kubelet/kubelet_pods.go.
it.each([
  ['$(UP)', "unable to provision SubPath `..`: must not contain '..'"],
  ['a/$(UP)/b', "unable to provision SubPath `a/../b`: must not contain '..'"],
  ['..', "unable to provision SubPath `..`: must not contain '..'"],
  ['$(ROOT)etc', 'error SubPath `/etc` must not be an absolute path'],
  ['$(NONE)/$(EMPTY)', 'missing value for EMPTY, NONE'],
])('a part of a volume is nowhere else, whatever the variables say: %s', (subPathExpr, why) => {
  const env = [
    { name: 'UP', value: '..' },
    { name: 'ROOT', value: '/' },
    { name: 'EMPTY', value: '' },
  ];
  expect(() => mountOf({ subPathExpr }, env)).toThrow(why);
});

it('a mount stays below the root of its container', () => {
  expect(mountOf({ mountPath: '/a/../../../b/' })).toEqual({ '/b': 'v' });
  expect(mountOf({ mountPath: 'c/./d' })).toEqual({ '/c/d': 'v' });
});

it('a file of a volume is nowhere else, even if the apiserver has not looked', () => {
  const configMap = { name: 'settings', items: [{ key: 'COLOR', path: '../x' }] };
  const pod = podOf({}, { volumes: [{ name: 'v', configMap }] });
  expect(() => new ContainerPreparer(sources).checkVolumes(pod)).toThrow(
    'MountVolume.SetUp failed for volume "v" : invalid path: must not contain \'..\': ../x',
  );
});

it('a volume holds bytes that are no text, and the group of the Pod can read all its files', () => {
  const secret = { data: { text: base64('a'), bytes: '3sr+' } };
  const pod = podOf(
    { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    {
      automountServiceAccountToken: false,
      securityContext: { runAsUser: 1000, fsGroup: 2000 },
      volumes: [{ name: 'v', secret: { secretName: 'any', defaultMode: 0o400 } }],
    },
  );
  const outfitter = new ContainerPreparer({ ...sources, secret: () => secret });
  const { outfit, container } = outfitter.dress(pod, pod.spec!.containers[0]!);
  expect(outfit.files).toEqual([
    { path: '/v/text', text: 'a', mode: 0o440 },
    { path: '/v/bytes', text: '3sr+', encoding: 'base64', mode: 0o440 },
  ]);
  expect(container.securityContext).toEqual({ runAsUser: 1000, runAsGroup: 2000 });
});

it('a token can only be read by the user of the Pod, or the group of its volumes', () => {
  const modeFor = (securityContext: PodSecurityContext) => {
    const projected = { sources: [{ serviceAccountToken: { path: 'token' } }], defaultMode: 0o644 };
    const pod = podOf(
      { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
      { securityContext, volumes: [{ name: 'v', projected }] },
    );
    return new ContainerPreparer(sources).dress(pod, pod.spec!.containers[0]!).outfit.files[0]
      ?.mode;
  };
  expect(modeFor({})).toBe(0o644);
  expect(modeFor({ runAsUser: 1000 })).toBe(0o600);
  expect(modeFor({ fsGroup: 2000 })).toBe(0o640);
});

it('a container that must not be root can have the user of its image', () => {
  const userOf = (image: string) =>
    dress({ image }, { securityContext: { runAsNonRoot: true } }).container.securityContext;
  expect(userOf('nginxinc/nginx-unprivileged:1.27')).toMatchObject({ runAsUser: 101 });
  expect(() => userOf('nginx:1.27')).toThrow('image will run as root');
});

it('a volume follows changes although another one has lost its source', () => {
  const volumeMounts = ['lost', 'kept'].map((name) => ({ name, mountPath: `/${name}` }));
  const part = { name: 'kept', mountPath: '/part', subPath: 'COLOR' };
  const pod = podOf(
    { volumeMounts: [...volumeMounts, part], envFrom: [{ configMapRef: { name: 'nobody' } }] },
    {
      volumes: [
        { name: 'lost', configMap: { name: 'nobody' } },
        { name: 'kept', configMap: { name: 'settings', items: [{ key: 'COLOR', path: 'c' }] } },
      ],
    },
  );
  expect(new ContainerPreparer(sources).refill(pod, pod.spec!.containers[0]!)).toEqual({
    folders: ['/kept'],
    files: [{ path: '/kept/c', text: 'red' }],
  });
});
