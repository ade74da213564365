import type { Ingress, Service } from 'course/kit';
import type { RouteResult } from '../../kubernetes/components/ingress-router/queries.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const servicesUrl = '/api/v1/namespaces/default/services';
const ingressesUrl = '/apis/networking.k8s.io/v1/namespaces/default/ingresses';

/** Checks how Ingresses route external requests to Services. */
export const ingressChecks: readonly DiagnosisCheck[] = [
  {
    name: 'The most specific rule across all Ingresses decides which Service gets a request.',
    suspect: 'addons/ingress-router',
    async run(cluster) {
      const lobby = await createService(cluster, 'lobby');
      const lift = await createService(cluster, 'lift');
      await createIngress(cluster, 'hotel', ['/', 'lobby'], ['/lift', 'lift']);
      await cluster.eventually(async () => {
        const { status } = await cluster.get<Ingress>(`${ingressesUrl}/hotel`);
        return status?.loadBalancer?.ingress ?? [];
      }, [{ ip: '127.0.0.1' }]);
      cluster.expect(await route(cluster, 'hotel.example', '/lifts'), `${lobby}:80`);
      cluster.expect(await route(cluster, 'hotel.example', '/lift/2?to=roof'), `${lift}:80`);
      cluster.expect(await route(cluster, 'motel.example', '/lift'), 404);
    },
  },
];

/** Creates a Service and returns its cluster IP. */
async function createService(cluster: DiagnosisCluster, name: string): Promise<string> {
  const spec = { ports: [{ name: 'http', port: 80 }] };
  const service = await cluster.request<Service>('POST', servicesUrl, { metadata: { name }, spec });
  return service.spec!.clusterIP!;
}

function createIngress(cluster: DiagnosisCluster, name: string, ...rules: [string, string][]) {
  const paths = rules.map(([path, service]) => ({
    path,
    pathType: 'Prefix',
    backend: { service: { name: service, port: { name: 'http' } } },
  }));
  const spec = { rules: [{ host: `${name}.example`, http: { paths } }] };
  return cluster.request('POST', ingressesUrl, { metadata: { name }, spec });
}

/** Returns the backend's address and port, or the HTTP status if the request is rejected. */
async function route(
  cluster: DiagnosisCluster,
  host: string,
  path: string,
): Promise<string | number> {
  const result = await cluster.queryComponent<RouteResult>('ingress router', { host, path });
  return 'status' in result ? result.status : `${result.address}:${result.port}`;
}
