import type { Client, Clock, Service } from 'course/kit';
import { findObject } from '#small-cluster';
import { ignoreApiError } from '../ignore-api-error.ts';
import { systemAddresses } from './system-addresses.ts';

/** The same interval as upstream. Infrequent checks keep an idle cluster cheap. */
const reconcileIntervalMs = 10_000;

/**
 * Ensures that the `kubernetes` and `kube-dns` Services exist, even after
 * `kubectl delete all --all`. No Pods back them here: the apiserver and the DNS server respond
 * directly at their ClusterIPs.
 * Upstream: kubernetes pkg/controlplane/controller/kubernetesservice.
 */
export class SystemServices {
  readonly #client: Client;
  readonly #clock: Clock;
  readonly #services: readonly Service[];
  #nextReconcileAt = 0;

  constructor(client: Client, clock: Clock, network: string) {
    this.#client = client;
    this.#clock = clock;
    this.#services = buildSystemServices(network);
  }

  turn(): void {
    if (this.#clock.now() < this.#nextReconcileAt) return;
    this.#nextReconcileAt = this.#clock.now() + reconcileIntervalMs;
    for (const service of this.#services) this.#ensure(service);
  }

  #ensure(service: Service): void {
    const { namespace = '', name = '' } = service.metadata ?? {};
    const exists = (resource: 'services' | 'endpoints') =>
      findObject(this.#client, resource, namespace, name) !== undefined;
    const { clusterIP = '', ports = [] } = service.spec ?? {};
    const subsets = [{ addresses: [{ ip: clusterIP }], ports }];
    // Another Service may have taken the ClusterIP.
    ignoreApiError(() => {
      if (!exists('services')) this.#client.create('services', service);
      if (!exists('endpoints'))
        this.#client.create('endpoints', { metadata: { namespace, name }, subsets });
    });
  }
}

function buildSystemServices(network: string): Service[] {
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
