// Sets up and checks the practice task in goal.md: moving a TLS certificate from a ConfigMap to a
// Secret and serving HTTPS through an Ingress. Each requirement returns a description of the
// problem, or undefined if it's met.
import type { ConfigMap } from 'course/kit';
import { msg, t } from '../../../text/messages.ts';
import type { RouteResult } from '../../kubernetes/components/ingress-router/queries.ts';
import { createSelfSigned } from '../../servers/certificates/self-signed.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkAppsRunning } from '../engine/network/app-pods.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { callRouter } from '../engine/trials/call-router.ts';

const host = 'jeweller.localhost';
/**
 * The certificate is also saved in this namespace annotation, because the learner deletes the
 * ConfigMap.
 */
const certificateAnnotation = 'course.example/certificate';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const { cert, key } = createSelfSigned(host, host);
  const data = { 'tls.crt': cert, 'tls.key': key };
  await cluster.create('configmaps', { metadata: { name: 'delivery' }, data });
  const metadata = { annotations: { [certificateAnnotation]: cert } };
  await cluster.patch('namespaces', cluster.namespace, { metadata });
};

/**
 * The learner must move a certificate and key from a ConfigMap to a TLS Secret, and serve the shop
 * over HTTPS through an Ingress.
 */
export const check = checkRequirements({
  [msg('Put the certificate in the Secret `jeweller-tls`')]: async (cluster) => {
    const secret = await cluster.get('secrets', 'jeweller-tls');
    if (!secret) return t('There is no Secret `jeweller-tls`.');
    if (secret.type !== 'kubernetes.io/tls')
      return t('The Secret has the type `{type}`.', { type: secret.type! });
    if (await isOriginalCertificate(cluster, atob(secret.data?.['tls.crt'] ?? '')))
      return undefined;
    return t("The Secret's `tls.crt` isn't the certificate that was delivered.");
  },
  [msg('Route every path on the host to `showcase`')]: checkRoute,
  [msg('Serve HTTPS with this certificate')]: async (cluster) => {
    if (!(await isOriginalCertificate(cluster, (await callRouter(cluster, host)).certificate)))
      return t("The router doesn't present the jeweler's certificate for `{host}`.", { host });
    const ingresses = await cluster.list('ingresses');
    const entries = ingresses.flatMap(({ spec }) => spec?.tls ?? []);
    if (!entries.some(({ secretName }) => secretName === 'jeweller-tls'))
      return t('The router gets the certificate from a Secret other than `jeweller-tls`.');
    return (
      (await checkRoute(cluster)) ??
      (await checkAppsRunning(cluster, 'showcase')) ??
      checkHttpsResponse(cluster)
    );
  },
  [msg('Remove the key from all ConfigMaps')]: async (cluster) => {
    const configMap = (await cluster.list('configmaps')).find(containsPrivateKey);
    return (
      configMap &&
      t('The ConfigMap `{configMap}` holds a private key.', { configMap: configMap.metadata.name })
    );
  },
});

/**
 * Also finds a base64-encoded key, as in a Secret manifest, and one in the annotation that
 * `kubectl apply` leaves behind.
 */
function containsPrivateKey({ data, binaryData, metadata }: ConfigMap): boolean {
  const text = [data, binaryData, metadata?.annotations]
    .flatMap((values) => Object.values(values ?? {}))
    .join();
  const decoded = text.match(/(?:[A-Za-z\d+/]{4}){10,}/g)?.map(atob) ?? [];
  return [text, ...decoded].join().includes('PRIVATE KEY');
}

async function isOriginalCertificate(cluster: GoalCluster, certificate: string): Promise<boolean> {
  const namespace = await cluster.get('namespaces', cluster.namespace);
  const original = namespace?.metadata.annotations?.[certificateAnnotation]?.replace(/\s/g, '');
  return Boolean(original && certificate.replace(/\s/g, '').includes(original));
}

async function checkRoute(cluster: GoalCluster): Promise<string | undefined> {
  for (const path of ['/', '/rings/7']) {
    const route = await cluster.queryComponent<RouteResult>({
      to: 'ingress router',
      about: { host, path },
    });
    if ('status' in route) return route.message;
    if (route.service !== `${cluster.namespace}/showcase`)
      return t('The router sends `{path}` to the Service `{service}`.', {
        path,
        service: route.service,
      });
  }
  return undefined;
}

async function checkHttpsResponse(cluster: GoalCluster): Promise<string | undefined> {
  const resourceVersions = [];
  for (const resource of ['ingresses', 'services', 'pods', 'networkpolicies'] as const)
    resourceVersions.push(
      ...(await cluster.list(resource)).map(({ metadata }) => metadata.resourceVersion),
    );
  const hasResponded = await cacheTrial(
    cluster,
    resourceVersions,
    async () =>
      /^HTTP\S+ 200 .*\nshowcase-/s.test((await callRouter(cluster, host, '/')).response) ||
      undefined,
  );
  return hasResponded
    ? undefined
    : t('HTTPS requests get no response from a Pod of the Deployment `showcase`.');
}
