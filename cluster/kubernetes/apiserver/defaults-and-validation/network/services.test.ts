import { manualClock, type Service, type ServiceSpec } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { SmallServer } from '../../../../../libraries/small-cluster/store/small-server.ts';
import { rejectionOf, simulateWrite } from '../../../testing/simulate-write.ts';

function serviceOf(spec: ServiceSpec = {}, name = 'web'): Service {
  return { metadata: { name, namespace: 'default' }, spec: { ports: [{ port: 80 }], ...spec } };
}

/** Creates an in-memory apiserver that contains these Services. */
function serverWith(...services: Service[]): SmallServer {
  const server = new SmallServer(manualClock());
  for (const service of services) server.create('services', service);
  return server;
}

describe('a Service', () => {
  it('gets the next free ClusterIP and keeps it across updates', () => {
    const first = simulateWrite('services', serviceOf());
    expect(first.spec).toMatchObject({ clusterIP: '10.0.0.17', clusterIPs: ['10.0.0.17'] });
    const second = simulateWrite('services', serviceOf({}, 'db'), undefined, serverWith(first));
    expect(second.spec!.clusterIP).toBe('10.0.0.18');
    const changed = simulateWrite('services', serviceOf({ selector: { app: 'db' } }), first);
    expect(changed.spec!.clusterIP).toBe('10.0.0.17');
  });

  it('is unchanged by a second write', () => {
    for (const type of ['ClusterIP', 'NodePort', 'LoadBalancer']) {
      const stored = simulateWrite('services', serviceOf({ type }));
      expect(simulateWrite('services', stored, stored), type).toEqual(stored);
    }
  });

  it('gets a node port as type NodePort, and releases it as type ClusterIP', () => {
    const open = simulateWrite('services', serviceOf({ type: 'NodePort' }));
    expect(open.spec!.ports).toEqual([
      { port: 80, protocol: 'TCP', targetPort: 80, nodePort: 30000 },
    ]);
    const closed = simulateWrite('services', serviceOf({ ...open.spec, type: 'ClusterIP' }), open);
    expect(closed.spec!.ports).toEqual([{ port: 80, protocol: 'TCP', targetPort: 80 }]);
  });

  it("gets no ClusterIP if it's headless or an ExternalName", () => {
    const headless = serviceOf({ clusterIP: 'None', ports: [] });
    expect(simulateWrite('services', headless).spec!.clusterIPs).toEqual(['None']);
    const other = serviceOf({ type: 'ExternalName', externalName: 'example.com', ports: [] });
    expect(simulateWrite('services', other).spec!.clusterIP).toBeUndefined();
    const old = simulateWrite('services', serviceOf());
    const renamed = serviceOf({ ...old.spec, type: 'ExternalName', externalName: 'example.com' });
    expect(simulateWrite('services', renamed, old).spec!.clusterIP).toBeUndefined();
  });

  // The messages come from kubernetes pkg/apis/core/validation/validation.go and
  // pkg/registry/core/service.
  it.each<[string, ServiceSpec]>([
    ['spec.ports: Required value', { ports: [] }],
    [
      '[spec.ports[0].name: Required value, spec.ports[1].name: Required value]',
      { ports: [{ port: 80 }, { port: 81 }] },
    ],
    [
      "spec.ports[0].nodePort: Forbidden: may not be used when `type` is 'ClusterIP'",
      { ports: [{ port: 80, nodePort: 30080 }] },
    ],
    [
      'spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range. The range of valid ports is 30000-32767',
      { type: 'NodePort', ports: [{ port: 80, nodePort: 80 }] },
    ],
    [
      'spec.clusterIPs[0]: Invalid value: "None": may not be set to \'None\' for NodePort services',
      { type: 'NodePort', clusterIP: 'None' },
    ],
    [
      'spec.clusterIPs: Invalid value: ["10.1.0.1"]: failed to allocate IP 10.1.0.1: the provided IP (10.1.0.1) is not in the valid range. The range of valid IPs is 10.0.0.0/24',
      { clusterIP: '10.1.0.1' },
    ],
    [
      'spec.type: Unsupported value: "Fancy": supported values: "ClusterIP", "ExternalName", "LoadBalancer", "NodePort"',
      { type: 'Fancy' },
    ],
    ['spec.externalName: Required value', { type: 'ExternalName' }],
  ])('is rejected with: %s', (message, spec) => {
    expect(rejectionOf('services', serviceOf(spec))).toBe(message);
  });

  it("cannot take another Service's ClusterIP or change its own", () => {
    const old = simulateWrite('services', serviceOf());
    const clusterIP = '10.0.0.17';
    expect(
      rejectionOf('services', serviceOf({ clusterIP }, 'db'), undefined, serverWith(old)),
    ).toBe(
      'spec.clusterIPs: Invalid value: ["10.0.0.17"]: failed to allocate IP 10.0.0.17: provided IP is already allocated',
    );
    expect(rejectionOf('services', serviceOf({ clusterIP: '10.0.0.99' }), old)).toBe(
      'spec.clusterIPs[0]: Invalid value: ["10.0.0.99"]: may not change once set',
    );
  });
});
