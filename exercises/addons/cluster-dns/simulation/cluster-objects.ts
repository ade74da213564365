import type { EndpointSlice, Service } from 'course/kit';
import { LiveLister } from '#simulation';

/** A Pod behind the Service `db`. */
export interface DbPod {
  readonly name: string;
  address: string;
  isReady: boolean;
}

const namespace = 'default';

/**
 * The simulated cluster's objects: the Service `web`, which can be deleted, and the headless
 * Service `db` with its Pods.
 */
export class ClusterObjects {
  /** The cluster IP of `web`, or undefined while the Service is deleted. */
  webClusterIP: string | undefined = '10.96.0.7';
  readonly dbPods: readonly DbPod[] = [0, 1, 2].map((number) => ({
    name: `db-${number}`,
    address: `10.0.0.${number + 4}`,
    isReady: true,
  }));

  /** The listers that the DNS server reads from. */
  readonly listers = {
    services: new LiveLister(() => this.#services()),
    endpointSlices: new LiveLister(() => [this.#slice()]),
    pods: new LiveLister(() => []),
    namespaces: new LiveLister(() => [{ metadata: { name: namespace } }]),
  };

  #services(): Service[] {
    const db: Service = { metadata: { namespace, name: 'db' }, spec: { clusterIP: 'None' } };
    if (!this.webClusterIP) return [db];
    const spec = { clusterIP: this.webClusterIP, clusterIPs: [this.webClusterIP] };
    return [db, { metadata: { namespace, name: 'web' }, spec }];
  }

  #slice(): EndpointSlice {
    const labels = { 'kubernetes.io/service-name': 'db' };
    return {
      metadata: { namespace, name: 'db-1', labels },
      addressType: 'IPv4',
      endpoints: this.dbPods.map(({ name, address, isReady }) => ({
        addresses: [address],
        hostname: name,
        conditions: { ready: isReady },
      })),
    };
  }
}
