import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';

/** The base64-encoded output of `openssl req -new -subj /CN=checked.example.com`. */
const request =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIWU1JR0FBZ0VBTUI0eEhEQWFCZ05WQkFNTUUyTm9aV05yWldRdVpYaGhiWEJzWlM1amIyMHdXVEFUQmdjcQpoa2pPUFFJQkJnZ3Foa2pPUFFNQkJ3TkNBQVJnMjFoZEN5WnVZSmtXeSs5UWU4enRkRzJQaG04eHdCVWZ3N3kwCmtqcGlZRlJSeWdFZndqcmRROU85eHovd1JPM2ZKRzFNdFhFQkFLYWo5TW1jQU52bm9BQXdDZ1lJS29aSXpqMEUKQXdJRFJ3QXdSQUlnRGFjZUZUZ3lQemQ4R0NHYVI3bFJ0VjBiYW8vTGZINEptU2pWcDBoY3RyVUNJRG5nVWhQWQo2dTdNQzVKRktDV1ZDY2h4M213Vk9LWDhPcWlGQzZoa0VMRnYKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==';

const makeCondition = (type: string) => ({ type, status: 'True', reason: 'Check', message: '' });

/** Upstream: test/e2e/auth/certificates.go. */
export const certificateChecks: readonly ConformanceCheck[] = [
  {
    name: 'Certificates API [Privileged:ClusterAdmin] should support CSR API operations',
    async run(cluster) {
      const { namespace: name } = cluster;
      const url = cluster.url('certificatesigningrequests');
      const signerName = `example.com/${name}`;
      const usages = ['digital signature', 'key encipherment', 'server auth'];
      const spec = { request, signerName, expirationSeconds: 3600, usages };
      await verifyApiOperations(cluster, { url, build: () => ({ spec }) });
      await cluster.request('POST', url, { metadata: { name }, spec });
      const selectorUrl = `${url}?fieldSelector=spec.signerName%3D${encodeURIComponent(signerName)}`;
      cluster.expect((await cluster.get(selectorUrl)).items.length, 1);

      const approvalUrl = `${url}/${name}/approval`;
      cluster.expect((await cluster.get(approvalUrl)).kind, 'CertificateSigningRequest');
      const conditions = [makeCondition('ApprovalPatch')];
      const patched = await cluster.request('PATCH', approvalUrl, { status: { conditions } });
      const typesOf = ({ status }: { status: { conditions: { type: string }[] } }) =>
        status.conditions.map(({ type }) => type);
      cluster.expect(typesOf(patched), ['ApprovalPatch']);
      patched.status.conditions.push(makeCondition('Approved'));
      const approved = await cluster.request('PUT', approvalUrl, patched);
      cluster.expect(typesOf(approved), ['ApprovalPatch', 'Approved']);

      const status = `${url}/${name}/status`;
      const rootCa = await cluster.get(cluster.url('configmaps', 'kube-root-ca.crt'));
      const certificate = Buffer.from(rootCa.data['ca.crt']).toString('base64');
      const metadata = { annotations: { signed: 'yes' } };
      const signed = await cluster.request('PATCH', status, { metadata, status: { certificate } });
      cluster.expect(signed.metadata.annotations?.signed, 'yes');
      cluster.expect(signed.status.certificate, certificate);
      signed.status.conditions.push(makeCondition('StatusUpdate'));
      const updated = await cluster.request('PUT', status, signed);
      cluster.expect(typesOf(updated), ['ApprovalPatch', 'Approved', 'StatusUpdate']);
      await cluster.request('DELETE', selectorUrl);
      cluster.expect((await cluster.get(selectorUrl)).items, []);
    },
  },
];
