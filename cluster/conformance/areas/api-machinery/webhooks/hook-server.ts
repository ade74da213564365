import { createAuthority } from '../../../../servers/certificates/authority.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../../pods.ts';

/** A webhook that runs in a Pod behind a Service, with a certificate of its own. */
export interface HookServer {
  /** How a configuration names one of its paths. */
  clientConfig(path: string): object;
}

const [name, port, containerPort] = ['hooks', 8443, 8444];
const day = 86_400_000;

/** Starts a program of agnhost that answers reviews: `webhook`, `crd-conversion-webhook`. */
export async function startHookServer(
  cluster: ConformanceClient,
  program: string,
): Promise<HookServer> {
  const { authority, certificate, key } = makeCertificate(`${name}.${cluster.namespace}.svc`);
  const stringData = { 'tls.crt': certificate, 'tls.key': key };
  await cluster.create('secrets', { metadata: { name }, stringData });
  const selector = { name };
  const ports = [{ port, targetPort: containerPort }];
  await cluster.create('services', { metadata: { name }, spec: { selector, ports } });
  await startPod(cluster, makeServer(program));
  const slices = `${cluster.url('endpointslices')}?labelSelector=kubernetes.io/service-name%3D${name}`;
  await cluster.eventually(async () => {
    const { items } = await cluster.get(slices);
    return items.some((slice: { endpoints?: unknown[] }) => (slice.endpoints ?? []).length > 0);
  }, true);
  const caBundle = Buffer.from(authority).toString('base64');
  const service = { namespace: cluster.namespace, name, port };
  return { clientConfig: (path) => ({ caBundle, service: { ...service, path } }) };
}

function makeServer(program: string) {
  const folder = '/webhook.local.config/certificates';
  const httpGet = { scheme: 'HTTPS', port: containerPort, path: '/readyz' };
  const container = {
    image: agnhost,
    args: [
      program,
      `--tls-cert-file=${folder}/tls.crt`,
      `--tls-private-key-file=${folder}/tls.key`,
      '-v=4',
      `--port=${containerPort}`,
    ],
    ports: [{ containerPort }],
    volumeMounts: [{ name: 'certificates', mountPath: folder, readOnly: true }],
    readinessProbe: { httpGet, periodSeconds: 1, failureThreshold: 30 },
  };
  const volumes = [{ name: 'certificates', secret: { secretName: name } }];
  return makePod(name, container, { volumes });
}

function makeCertificate(host: string) {
  const valid = { notBefore: Date.now() - day, notAfter: Date.now() + day };
  const { certificate: authority, issue } = createAuthority('hooks-ca', valid);
  return { authority, ...issue({ commonName: host, hosts: [host], use: 'server' }) };
}
