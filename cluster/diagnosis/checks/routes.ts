import type { Ingress, Service } from 'course/kit';
import type { RouteResult } from '../../kubernetes/components/ingress-router/queries.ts';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const services = '/api/v1/namespaces/default/services';
const ingresses = '/apis/networking.k8s.io/v1/namespaces/default/ingresses';

/** How requests from outside find Services. */
export const routeChecks: readonly DiagnosisCheck[] = [
  {
    name: 'The most specific rule across all Ingresses decides which Service gets a request.',
    suspect: 'addons/ingress-router',
    async look(cluster) {
      const [lobby, lift] = [
        await makeService(cluster, 'lobby'),
        await makeService(cluster, 'lift'),
      ];
      await makeIngress(cluster, 'hotel', ['/', 'lobby'], ['/lift', 'lift']);
      await cluster.await(async () => {
        const { status } = await cluster.get<Ingress>(`${ingresses}/hotel`);
        return status?.loadBalancer?.ingress ?? [];
      }, [{ ip: '127.0.0.1' }]);
      cluster.expect(await find(cluster, 'hotel.example', '/lifts'), `${lobby}:80`);
      cluster.expect(await find(cluster, 'hotel.example', '/lift/2?to=roof'), `${lift}:80`);
      cluster.expect(await find(cluster, 'motel.example', '/lift'), 404);
    },
  },
];

/** Gives its address. */
async function makeService(cluster: DiagnosisCluster, name: string): Promise<string> {
  const spec = { ports: [{ name: 'http', port: 80 }] };
  const made = await cluster.do<Service>('POST', services, { metadata: { name }, spec });
  return made.spec!.clusterIP!;
}

function makeIngress(cluster: DiagnosisCluster, name: string, ...rules: [string, string][]) {
  const paths = rules.map(([path, service]) => ({
    path,
    pathType: 'Prefix',
    backend: { service: { name: service, port: { name: 'http' } } },
  }));
  const spec = { rules: [{ host: `${name}.example`, http: { paths } }] };
  return cluster.do('POST', ingresses, { metadata: { name }, spec });
}

/** The address and port, or the status of a refusal. */
async function find(
  cluster: DiagnosisCluster,
  host: string,
  path: string,
): Promise<string | number> {
  const answer = await cluster.question<RouteResult>('ingress router', { host, path });
  return 'status' in answer ? answer.status : `${answer.address}:${answer.port}`;
}
