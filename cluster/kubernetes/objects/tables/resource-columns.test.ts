import { apiResources, type ResourceName, type Stored } from 'course/kit';
import { expect, it } from 'vitest';
import { crdResource } from '../../apiserver/catalog/built-in.ts';
import { printTable } from './print-table.ts';
import { findColumns } from './resource-columns.ts';
import { toTable } from './to-table.ts';

const now = Date.UTC(2025, 0, 1, 0, 5);
const template = {
  spec: {
    containers: [
      { name: 'a', image: 'x:1' },
      { name: 'b', image: 'y' },
    ],
  },
};
const selector = { matchLabels: { app: 'web' } };

it.each([
  [
    'deployments',
    { spec: { replicas: 3, selector, template }, status: { readyReplicas: 2, updatedReplicas: 3 } },
    'NAME   READY   UP-TO-DATE   AVAILABLE   AGE   CONTAINERS   IMAGES   SELECTOR',
    'one    2/3     3            0           5m    a,b          x:1,y    app=web',
  ],
  [
    'replicasets',
    { spec: { replicas: 3, selector, template }, status: { replicas: 3 } },
    'NAME   DESIRED   CURRENT   READY   AGE   CONTAINERS   IMAGES   SELECTOR',
    'one    3         3         0       5m    a,b          x:1,y    app=web',
  ],
  [
    'statefulsets',
    { spec: { replicas: 1, selector, template }, status: { readyReplicas: 1 } },
    'NAME   READY   AGE   CONTAINERS   IMAGES',
    'one    1/1     5m    a,b          x:1,y',
  ],
  [
    'daemonsets',
    { spec: { selector: {}, template }, status: { desiredNumberScheduled: 2, numberReady: 1 } },
    'NAME   DESIRED   CURRENT   READY   UP-TO-DATE   AVAILABLE   NODE SELECTOR   AGE   CONTAINERS   IMAGES   SELECTOR',
    'one    2         0         1       0            0           <none>          5m    a,b          x:1,y    <none>',
  ],
  [
    'jobs',
    { spec: { completions: 3, template }, status: { succeeded: 1, startTime: at(2) } },
    'NAME   STATUS    COMPLETIONS   DURATION   AGE   CONTAINERS   IMAGES   SELECTOR',
    'one    Running   1/3           3m         5m    a,b          x:1,y    <none>',
  ],
  [
    'cronjobs',
    { spec: { schedule: '* * * * *', suspend: false, jobTemplate: { spec: { template } } } },
    'NAME   SCHEDULE    TIMEZONE   SUSPEND   ACTIVE   LAST SCHEDULE   AGE   CONTAINERS   IMAGES   SELECTOR',
    'one    * * * * *   <none>     False     0        <none>          5m    a,b          x:1,y    <none>',
  ],
  [
    'services',
    {
      spec: {
        type: 'NodePort',
        clusterIPs: ['10.0.0.1'],
        selector: { app: 'web' },
        ports: [
          { port: 80, nodePort: 30080, protocol: 'TCP' },
          { port: 53, protocol: 'UDP' },
        ],
      },
    },
    'NAME   TYPE       CLUSTER-IP   EXTERNAL-IP   PORT(S)               AGE   SELECTOR',
    'one    NodePort   10.0.0.1     <none>        80:30080/TCP,53/UDP   5m    app=web',
  ],
  [
    'services',
    { spec: { type: 'LoadBalancer', clusterIPs: ['10.0.0.1'] } },
    'NAME   TYPE           CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE   SELECTOR',
    'one    LoadBalancer   10.0.0.1     <pending>     <none>    5m    <none>',
  ],
  [
    'endpoints',
    { subsets: [{ addresses: ['1', '2', '3', '4'].map((ip) => ({ ip })), ports: [{ port: 80 }] }] },
    'NAME   ENDPOINTS                    AGE',
    'one    1:80,2:80,3:80 + 1 more...   5m',
  ],
  [
    'endpointslices',
    { addressType: 'IPv4', ports: [{ port: 80 }], endpoints: [] },
    'NAME   ADDRESSTYPE   PORTS   ENDPOINTS   AGE',
    'one    IPv4          80      <unset>     5m',
  ],
  [
    'ingresses',
    { spec: { rules: [{ host: 'a.example' }, {}, { host: 'b.example' }], tls: [{}] } },
    'NAME   CLASS    HOSTS                 ADDRESS   PORTS     AGE',
    'one    <none>   a.example,b.example             80, 443   5m',
  ],
  [
    'nodes',
    {
      metadata: { labels: { 'node-role.kubernetes.io/control-plane': '' } },
      spec: { unschedulable: true },
      status: {
        conditions: [{ type: 'Ready', status: 'Unknown' }],
        addresses: [{ type: 'InternalIP', address: '10.1.0.1' }],
        nodeInfo: { kubeletVersion: 'v1.32.0', kernelVersion: '6.1', architecture: 'amd64' },
      },
    },
    'NAME   STATUS                        ROLES           AGE   VERSION   INTERNAL-IP   EXTERNAL-IP   OS-IMAGE    KERNEL-VERSION   CONTAINER-RUNTIME',
    'one    NotReady,SchedulingDisabled   control-plane   5m    v1.32.0   10.1.0.1      <none>        <unknown>   6.1 (amd64)      <unknown>',
  ],
  [
    'namespaces',
    { status: { phase: 'Terminating' } },
    'NAME   STATUS        AGE',
    'one    Terminating   5m',
  ],
  [
    'secrets',
    { type: 'Opaque', data: { a: 'YQ==' } },
    'NAME   TYPE     DATA   AGE',
    'one    Opaque   1      5m',
  ],
  ['roles', {}, 'NAME   CREATED AT', 'one    2025-01-01T00:00:00Z'],
  [
    'rolebindings',
    {
      roleRef: { kind: 'Role', name: 'reader' },
      subjects: [
        { kind: 'User', name: 'ann' },
        { kind: 'User', name: 'bob' },
        { kind: 'ServiceAccount', namespace: 'shop', name: 'till' },
      ],
    },
    'NAME   ROLE          AGE   USERS      GROUPS   SERVICEACCOUNTS',
    'one    Role/reader   5m    ann, bob            shop/till',
  ],
  [
    'resourcequotas',
    { status: { hard: { pods: '9', 'limits.cpu': '2', cpu: '1' }, used: { pods: '3', cpu: '0' } } },
    'NAME   REQUEST               LIMIT             AGE',
    'one    cpu: 0/1, pods: 3/9   limits.cpu: 0/2   5m',
  ],
  [
    'persistentvolumeclaims',
    {
      spec: { volumeName: 'disk', storageClassName: 'fast', volumeMode: 'Filesystem' },
      status: { phase: 'Bound', capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'] },
    },
    'NAME   STATUS   VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE   VOLUMEMODE',
    'one    Bound    disk     1Gi        RWO            fast           <unset>                 5m    Filesystem',
  ],
  [
    'persistentvolumes',
    {
      spec: {
        capacity: { storage: '1Gi' },
        accessModes: ['ReadWriteMany', 'ReadWriteOnce'],
        persistentVolumeReclaimPolicy: 'Retain',
        claimRef: { namespace: 'shop', name: 'c' },
      },
      status: { phase: 'Released' },
    },
    'NAME   CAPACITY   ACCESS MODES   RECLAIM POLICY   STATUS     CLAIM    STORAGECLASS   VOLUMEATTRIBUTESCLASS   REASON   AGE   VOLUMEMODE',
    'one    1Gi        RWO,RWX        Retain           Released   shop/c                  <unset>                          5m    <unset>',
  ],
  [
    'horizontalpodautoscalers',
    {
      spec: {
        scaleTargetRef: { kind: 'Deployment', name: 'web' },
        minReplicas: 2,
        maxReplicas: 5,
        metrics: [
          { type: 'Resource', resource: { name: 'cpu', target: { averageUtilization: 80 } } },
          { type: 'Pods', pods: { target: { averageValue: '10' } } },
          { type: 'Pods', pods: { target: { averageValue: '10' } } },
        ],
      },
      status: {
        currentReplicas: 3,
        currentMetrics: [{ resource: { name: 'cpu', current: { averageUtilization: 40 } } }],
      },
    },
    'NAME   REFERENCE        TARGETS                                  MINPODS   MAXPODS   REPLICAS   AGE',
    'one    Deployment/web   cpu: 40%/80%, <unknown>/10 + 1 more...   2         5         3          5m',
  ],
  [
    'poddisruptionbudgets',
    { spec: { minAvailable: '50%' }, status: { disruptionsAllowed: 1 } },
    'NAME   MIN AVAILABLE   MAX UNAVAILABLE   ALLOWED DISRUPTIONS   AGE',
    'one    50%             N/A               1                     5m',
  ],
  [
    'storageclasses',
    {
      metadata: { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
      provisioner: 'example.com/disk',
    },
    'NAME            PROVISIONER        RECLAIMPOLICY   VOLUMEBINDINGMODE   ALLOWVOLUMEEXPANSION   AGE',
    'one (default)   example.com/disk   Delete          Immediate           false                  5m',
  ],
  [
    'controllerrevisions',
    {
      metadata: {
        ownerReferences: [
          { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', controller: true, uid: '' },
        ],
      },
      revision: 2,
    },
    'NAME   CONTROLLER            REVISION   AGE',
    'one    statefulset.apps/db   2          5m',
  ],
  ['resourceclaims', {}, 'NAME   STATE     AGE', 'one    pending   5m'],
  [
    'resourceclaims',
    { status: { allocation: {}, reservedFor: [{}] } },
    'NAME   STATE                AGE',
    'one    allocated,reserved   5m',
  ],
  [
    'resourceslices',
    { spec: { nodeName: 'node-1', driver: 'gpu.example.com', pool: { name: 'rack' } } },
    'NAME   NODE     DRIVER            POOL   AGE',
    'one    node-1   gpu.example.com   rack   5m',
  ],
  [
    'ipaddresses',
    { spec: { parentRef: { resource: 'services', namespace: 'shop', name: 'web' } } },
    'NAME   PARENTREF',
    'one    services/shop/web',
  ],
] as [ResourceName, object, string, string][])(
  'kubectl get %s -o wide',
  (resource, fields, ...lines) => {
    expect(print(resource, fields)).toBe(lines.map((line) => `${line}\n`).join(''));
  },
);

it('prints a table for every built-in resource, even for a minimal object', () => {
  const spec = {
    source: {},
    template: {},
    jobTemplate: { spec: { template: {} } },
    scaleTargetRef: {},
    pool: {},
    cidrs: [],
    parentRef: {},
  };
  const minimal = { spec, roleRef: {}, involvedObject: {} };
  for (const resource of Object.keys(apiResources) as ResourceName[])
    expect(print(resource, minimal), resource).toMatch(/^NAME|^LAST SEEN/);
});

it('shows the creation time of CRDs rather than their age', () => {
  expect(findColumns(crdResource)?.map(({ name }) => name)).toEqual(['Name', 'Created At']);
});

function print(resource: ResourceName, fields: { metadata?: object; spec?: object }): string {
  const metadata = { uid: '1', resourceVersion: '1', creationTimestamp: at(0), name: 'one' };
  const item: Stored = { ...fields, metadata: { ...metadata, ...fields.metadata } };
  const table = toTable(apiResources[resource], [item], { now, includeObject: 'None' });
  return printTable(table, { wide: true });
}

function at(minute: number): string {
  return `2025-01-01T00:0${minute}:00Z`;
}
