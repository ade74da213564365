import type { Endpoint, EndpointSlice, Service } from 'course/kit';
import { web } from './addresses.ts';
import type { Cluster } from './cluster.ts';
import type { WebPod } from './web-pods.ts';

/** Returns all the Services, with web in the middle of the list. */
export function buildServices({ services, externalPolicy }: Omit<Cluster, 'pods'>): Service[] {
  const others = otherServiceIndexes(services).map((index) =>
    createService(serviceName(index), serviceIP(index)),
  );
  const base = createService('web', web.clusterIP);
  const [port] = base.spec!.ports!;
  const ports = [{ ...port!, nodePort: web.nodePort }];
  const spec = { ...base.spec, type: 'NodePort', ports, externalTrafficPolicy: externalPolicy };
  return others.toSpliced(services >> 1, 0, { ...base, spec });
}

/** Returns the Services' EndpointSlices. Every Service except web has one Pod. */
export function buildSlices({ services, pods }: Cluster): EndpointSlice[] {
  const others = otherServiceIndexes(services).map((index) =>
    createSlice(serviceName(index), [
      { addresses: [`10.244.${200 + (index >> 8)}.${index & 255}`] },
    ]),
  );
  const endpoints = pods.filter(({ state }) => state !== 'gone').map(toEndpoint);
  return [...others, createSlice('web', endpoints)];
}

function otherServiceIndexes(count: number): number[] {
  return Array.from({ length: count - 1 }, (_, index) => index);
}

function serviceName(index: number): string {
  return `app-${index + 1}`;
}

function serviceIP(index: number): string {
  return `10.97.${index >> 8}.${index & 255}`;
}

function createService(name: string, clusterIP: string): Service {
  const ports = [{ port: web.port, targetPort: web.podPort }];
  return { metadata: { name, namespace: 'default' }, spec: { clusterIP, ports } };
}

function createSlice(name: string, endpoints: Endpoint[]): EndpointSlice {
  const labels = { 'kubernetes.io/service-name': name };
  return {
    metadata: { name: `${name}-1`, namespace: 'default', labels },
    addressType: 'IPv4',
    ports: [{ name: '', port: web.podPort, protocol: 'TCP' }],
    endpoints,
  };
}

function toEndpoint({ ip, nodeName, state }: WebPod): Endpoint {
  const ready = state === 'ready';
  return {
    addresses: [ip],
    nodeName,
    conditions: { ready, serving: ready, terminating: false },
  };
}
