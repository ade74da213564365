import type { ConformanceCheck } from '../../conformance-check.ts';

/** Upstream: test/e2e/apimachinery/server_version.go and table_conversion.go. */
export const serverResponseChecks: readonly ConformanceCheck[] = [
  {
    name: 'server version should find the server version',
    async run(cluster) {
      const { major, minor } = await cluster.get('/version');
      cluster.expect([/^\d+$/.test(major), /^\d+\+?$/.test(minor)], [true, true]);
    },
  },
  {
    name: 'Servers with support for Table transformation should return a 406 for a backend which does not implement metadata',
    async run(cluster) {
      const url = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
      const body = { spec: { nonResourceAttributes: { path: '/', verb: 'get' } } };
      const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io';
      cluster.expect((await cluster.send('POST', url, { body, accept })).status, 406);
    },
  },
];
