import type { Client, Clock, Service } from 'course/kit';
import { findObject } from '#small-cluster';
import { unlessRefused } from '../unless-refused.ts';
import { systemAddresses } from './system-addresses.ts';

/** As long as upstream. An idle cluster costs less if it looks seldom. */
const pauseMs = 10_000;

/**
 * Keeps the Services that every cluster has, also after `kubectl delete all --all`. They have no Pods here: at their addresses, the
 * apiserver and the name server themselves answer. Upstream: kubernetes pkg/controlplane/controller/kubernetesservice.
 */
export class SystemServices {
  readonly #client: Client;
  readonly #clock: Clock;
  readonly #services: readonly Service[];
  #next = 0;

  constructor(client: Client, clock: Clock, network: string) {
    this.#client = client;
    this.#clock = clock;
    this.#services = listServices(network);
  }

  turn(): void {
    if (this.#clock.now() < this.#next) return;
    this.#next = this.#clock.now() + pauseMs;
    for (const each of this.#services) this.#keep(each);
  }

  #keep(service: Service): void {
    const { namespace = '', name = '' } = service.metadata ?? {};
    const has = (resource: 'services' | 'endpoints') =>
      findObject(this.#client, resource, namespace, name) !== undefined;
    const { clusterIP = '', ports = [] } = service.spec ?? {};
    const subsets = [{ addresses: [{ ip: clusterIP }], ports }];
    // Somebody else may have its address.
    unlessRefused(() => {
      if (!has('services')) this.#client.create('services', service);
      if (!has('endpoints'))
        this.#client.create('endpoints', { metadata: { namespace, name }, subsets });
    });
  }
}

function listServices(network: string): Service[] {
  const { apiserver, nameServer } = systemAddresses(network);
  return [
    {
      metadata: {
        namespace: 'default',
        name: 'kubernetes',
        labels: { component: 'apiserver', provider: 'kubernetes' },
      },
      spec: { clusterIP: apiserver, ports: [{ name: 'https', port: 443 }] },
    },
    {
      metadata: {
        namespace: 'kube-system',
        name: 'kube-dns',
        labels: {
          'k8s-app': 'kube-dns',
          'kubernetes.io/cluster-service': 'true',
          'kubernetes.io/name': 'CoreDNS',
        },
      },
      spec: {
        clusterIP: nameServer,
        ports: [
          { name: 'dns', port: 53, protocol: 'UDP' },
          { name: 'dns-tcp', port: 53, protocol: 'TCP' },
        ],
      },
    },
  ];
}
