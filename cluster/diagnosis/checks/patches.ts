import type { ConfigMap, Service } from 'course/kit';
import type { DiagnosisCheck } from '../diagnosis-cluster.ts';

const namespaceUrl = '/api/v1/namespaces/default';
const strategic = { contentType: 'application/strategic-merge-patch+json' };

/** Checks merge patches and strategic merge patches. */
export const patchChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A merge patch changes the fields it names, and null removes a field.',
    suspect: 'apiserver/patch',
    async run(cluster) {
      const url = `${namespaceUrl}/configmaps`;
      const data = { soup: '3', cake: '4', tea: '2' };
      await cluster.request('POST', url, { metadata: { name: 'menu' }, data });
      const patch = { data: { soup: '5', cake: null } };
      const menu = await cluster.request<ConfigMap>('PATCH', `${url}/menu`, patch);
      cluster.expect(menu.data, { soup: '5', tea: '2' });
    },
  },
  {
    name: 'A strategic merge patch changes and deletes individual list entries.',
    suspect: 'apiserver/patch',
    async run(cluster) {
      const url = `${namespaceUrl}/services`;
      const ports = [80, 81, 82].map((port) => ({ name: `port-${port}`, port }));
      await cluster.request('POST', url, { metadata: { name: 'patched' }, spec: { ports } });
      const changes = [
        { port: 81, targetPort: 8081 },
        { port: 82, $patch: 'delete' },
      ];
      const patch = { spec: { ports: changes } };
      const { spec } = await cluster.request<Service>('PATCH', `${url}/patched`, patch, strategic);
      const targets = spec?.ports?.map(({ name, targetPort }) => `${name} to ${targetPort}`);
      cluster.expect(targets, ['port-80 to 80', 'port-81 to 8081']);
      await cluster.request('DELETE', `${url}/patched`);
    },
  },
];
