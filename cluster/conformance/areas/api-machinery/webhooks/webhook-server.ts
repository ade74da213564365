import { createAuthority } from '../../../../servers/certificates/authority.ts';
import type { ConformanceClient } from '../../../conformance-client.ts';
import { agnhost, makePod, startPod } from '../../../pods.ts';

/** A webhook server that runs in a Pod behind a Service, with its own certificate. */
export interface WebhookServer {
  /** Returns the `clientConfig` that points a webhook at one of the server's paths. */
  clientConfig(path: string): object;
}

const name = 'hooks';
const port = 8443;
const containerPort = 8444;
const dayMs = 86_400_000;

/**
 * Starts one of agnhost's webhook servers (`webhook` or `crd-conversion-webhook`) and waits until
 * it's reachable.
 */
export async function startWebhookServer(
  cluster: ConformanceClient,
  subcommand: string,
): Promise<WebhookServer> {
  const { authority, certificate, key } = makeCertificate(`${name}.${cluster.namespace}.svc`);
  const stringData = { 'tls.crt': certificate, 'tls.key': key };
  await cluster.create('secrets', { metadata: { name }, stringData });
  const selector = { name };
  const ports = [{ port, targetPort: containerPort }];
  await cluster.create('services', { metadata: { name }, spec: { selector, ports } });
  await startPod(cluster, makeServerPod(subcommand));
  await cluster.eventually(async () => {
    const slices = await cluster.list('endpointslices', `kubernetes.io/service-name=${name}`);
    return slices.some(({ endpoints }) => endpoints?.length);
  }, true);
  const caBundle = Buffer.from(authority).toString('base64');
  const service = { namespace: cluster.namespace, name, port };
  return { clientConfig: (path) => ({ caBundle, service: { ...service, path } }) };
}

function makeServerPod(subcommand: string) {
  const certDir = '/webhook.local.config/certificates';
  const httpGet = { scheme: 'HTTPS', port: containerPort, path: '/readyz' };
  const container = {
    image: agnhost,
    args: [
      subcommand,
      `--tls-cert-file=${certDir}/tls.crt`,
      `--tls-private-key-file=${certDir}/tls.key`,
      '-v=4',
      `--port=${containerPort}`,
    ],
    ports: [{ containerPort }],
    volumeMounts: [{ name: 'certificates', mountPath: certDir, readOnly: true }],
    readinessProbe: { httpGet, periodSeconds: 1, failureThreshold: 30 },
  };
  const volumes = [{ name: 'certificates', secret: { secretName: name } }];
  return makePod(name, container, { volumes });
}

function makeCertificate(host: string) {
  const validity = { notBefore: Date.now() - dayMs, notAfter: Date.now() + dayMs };
  const { certificate: authority, issue } = createAuthority('hooks-ca', validity);
  return { authority, ...issue({ commonName: host, hosts: [host], use: 'server' }) };
}
