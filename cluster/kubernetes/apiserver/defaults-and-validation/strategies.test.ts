import type { EndpointSlice, ResourceName } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { rejectionOf, simulateWrite } from '../../testing/simulate-write.ts';

const metadata = { name: 'web' };
const storage = { resources: { requests: { storage: '1Gi' } } };
const backend = { service: { name: 'web', port: { number: 80 } } };
const paths = [{ path: '/', pathType: 'Prefix', backend }];
const role = { kind: 'Role', name: 'view' };

describe('built-in resource strategies', () => {
  it.each<[ResourceName, object]>([
    ['namespaces', {}],
    ['secrets', { stringData: { password: 'grün' } }],
    ['configmaps', { data: { 'app.properties': 'a=1' } }],
    ['ingresses', { spec: { rules: [{ host: '*.example.com', http: { paths } }] } }],
    [
      'horizontalpodautoscalers',
      {
        spec: {
          scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
          maxReplicas: 3,
        },
      },
    ],
    ['poddisruptionbudgets', { spec: { minAvailable: '50%', selector: {} } }],
    ['persistentvolumeclaims', { spec: { accessModes: ['ReadWriteOnce'], ...storage } }],
    [
      'persistentvolumes',
      {
        spec: {
          accessModes: ['ReadWriteOnce'],
          capacity: { storage: '1Gi' },
          hostPath: { path: '/a' },
        },
      },
    ],
    ['rolebindings', { roleRef: role, subjects: [{ kind: 'User', name: 'ann' }] }],
    ['nodes', { spec: { taints: [{ key: 'disk', effect: 'NoSchedule' }] } }],
    ['events', { involvedObject: { kind: 'Pod', name: 'web' } }],
  ])('accept a valid object and leave it unchanged on a second write: %s', (resource, object) => {
    const stored = simulateWrite(resource, { metadata, ...object } as object);
    expect(simulateWrite(resource, stored, stored)).toEqual(stored);
  });

  it('set a generation only on the resources that have one upstream', () => {
    const generationOf = (resource: ResourceName) =>
      simulateWrite(resource, { metadata: { ...metadata, generation: 1 } }).metadata?.generation;
    const generations = (['configmaps', 'csinodes', 'networkpolicies'] as const).map(generationOf);
    expect(generations).toEqual([undefined, undefined, 1]);
  });

  it("store a Secret's stringData as base64", () => {
    const { data } = simulateWrite('secrets', { metadata, stringData: { password: 'secret' } });
    expect(data).toEqual({ password: 'c2VjcmV0' });
  });

  it('apply defaults to a StorageClass, a CSIDriver and a VolumeAttachment', () => {
    expect(simulateWrite('storageclasses', { metadata, provisioner: 'a' })).toMatchObject({
      reclaimPolicy: 'Delete',
      volumeBindingMode: 'Immediate',
    });
    const { spec } = simulateWrite('csidrivers', { metadata, spec: { podInfoOnMount: true } });
    expect(spec).toMatchObject({ podInfoOnMount: true, volumeLifecycleModes: ['Persistent'] });
    const attachment = { attacher: 'a', nodeName: 'b', source: { persistentVolumeName: 'c' } };
    const { status } = simulateWrite('volumeattachments', { metadata, spec: attachment });
    expect(status).toEqual({ attached: false });
  });

  it("keep an EndpointSlice port's empty name, which kubectl describe needs", () => {
    const slice = { metadata, addressType: 'IPv4', endpoints: [], ports: [{ name: '', port: 80 }] };
    const { ports } = simulateWrite('endpointslices', slice) as EndpointSlice;
    expect(ports).toEqual([{ name: '', protocol: 'TCP', port: 80 }]);
  });

  it.each<[ResourceName, string, object]>([
    ['configmaps', 'data[a b]: Invalid value: "a b": a valid config key', { data: { 'a b': '' } }],
    [
      'secrets',
      '[data[tls.crt]: Required value, data[tls.key]: Required value]',
      { type: 'kubernetes.io/tls' },
    ],
    [
      'ingresses',
      'spec: Invalid value: null: either `defaultBackend` or `rules` must be specified',
      {},
    ],
    [
      'ingresses',
      'spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified',
      { spec: { rules: [{ http: { paths: [{ path: '/', backend }] } }] } },
    ],
    [
      'horizontalpodautoscalers',
      'spec.maxReplicas: Invalid value: 1: must be greater than or equal to `minReplicas`',
      { spec: { scaleTargetRef: role, minReplicas: 2, maxReplicas: 1 } },
    ],
    [
      'roles',
      'rules[0].verbs: Required value: verbs must contain at least one value',
      { rules: [{ apiGroups: [''], resources: ['pods'] }] },
    ],
    [
      'persistentvolumeclaims',
      'spec.resources[storage]: Required value',
      { spec: { accessModes: ['ReadWriteOnce'] } },
    ],
    ['nodes', 'metadata.taints[0].effect: Required value', { spec: { taints: [{ key: 'disk' }] } }],
  ])('reject invalid %s: %s', (resource, message, object) => {
    expect(rejectionOf(resource, { metadata, ...object } as object)).toContain(message);
  });

  it.each<[ResourceName, object]>([
    [
      'networkpolicies',
      { spec: { podSelector: {}, ingress: [{ from: [{ ipBlock: { cidr: 'all' } }] }] } },
    ],
    [
      'persistentvolumes',
      { spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } } },
    ],
    ['persistentvolumes', { spec: { hostPath: { path: '/a' } } }],
    [
      'persistentvolumeclaims',
      { spec: { ...storage, dataSource: { kind: 'PersistentVolumeClaim', name: 'a' } } },
    ],
    ['clusterrolebindings', { roleRef: role }],
    [
      'services',
      {
        spec: {
          type: 'LoadBalancer',
          clusterIP: '10.0.0.20',
          clusterIPs: ['10.0.0.20'],
          externalTrafficPolicy: 'Local',
          externalIPs: ['web'],
        },
      },
    ],
    ['storageclasses', { reclaimPolicy: 'Recycle' }],
  ])('allow updating an object that was stored with an error: %s', (resource, object) => {
    const stored = { metadata, ...object } as object;
    const labeled = { ...stored, metadata: { ...metadata, labels: { a: 'b' } } };
    expect(rejectionOf(resource, stored)).not.toBe('taken');
    expect(rejectionOf(resource, labeled, stored)).toBe('taken');
  });

  it("reject a change to a binding's roleRef", () => {
    const old = simulateWrite('rolebindings', {
      metadata,
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', ...role },
    });
    const other = { ...old, roleRef: { ...old.roleRef, name: 'edit' } };
    expect(rejectionOf('rolebindings', other, old)).toMatch(/^roleRef: .* cannot change roleRef$/);
  });

  it('prune and type-check objects that were never decoded', () => {
    const object = { metadata: { ...metadata, labels: null }, data: { a: '1' }, other: 1 };
    expect(simulateWrite('configmaps', object as object)).toEqual({ metadata, data: { a: '1' } });
    expect(rejectionOf('configmaps', { metadata, data: { a: 1 } } as object)).toBe(
      'json: cannot unmarshal number into Go struct field ConfigMap.data of type string',
    );
  });
});
