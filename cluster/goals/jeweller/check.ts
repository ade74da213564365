import type { ConfigMap } from 'course/kit';
import type { RouteResult } from '../../kubernetes/components/ingress-router/queries.ts';
import { createSelfSigned } from '../../servers/certificates/self-signed.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { checkAppsRunning } from '../engine/network/app-pods.ts';
import { checkRequirements } from '../engine/requirements.ts';
import { cacheTrial } from '../engine/trials/cache-trial.ts';
import { callRouter } from '../engine/trials/call-router.ts';

const host = 'jeweller.localhost';
/** The namespace keeps the certificate, because the player deletes the ConfigMap. */
const annotation = 'course.example/certificate';

export const prepare: GoalRules['prepare'] = async (cluster) => {
  const { cert, key } = createSelfSigned(host, host);
  const data = { 'tls.crt': cert, 'tls.key': key };
  await cluster.create('configmaps', { metadata: { name: 'delivery' }, data });
  const metadata = { annotations: { [annotation]: cert } };
  await cluster.patch('namespaces', cluster.namespace, { metadata });
};

export const check = checkRequirements({
  'Put the certificate in the Secret `jeweller-tls`': async (cluster) => {
    const secret = await cluster.get('secrets', 'jeweller-tls');
    if (!secret) return 'There is no Secret `jeweller-tls`.';
    if (secret.type !== 'kubernetes.io/tls') return `The Secret has the type \`${secret.type}\`.`;
    if (await isDelivered(cluster, atob(secret.data?.['tls.crt'] ?? ''))) return undefined;
    return "The Secret's `tls.crt` isn't the certificate that was delivered.";
  },
  'Route every path on the host to `showcase`': tellWrongRoute,
  'Serve HTTPS with this certificate': async (cluster) => {
    if (!(await isDelivered(cluster, (await callRouter(cluster, host)).certificate)))
      return `The router doesn't present the jeweler's certificate for \`${host}\`.`;
    const ingresses = await cluster.list('ingresses');
    const entries = ingresses.flatMap(({ spec }) => spec?.tls ?? []);
    if (!entries.some(({ secretName }) => secretName === 'jeweller-tls'))
      return 'The router gets the certificate from a Secret other than `jeweller-tls`.';
    return (
      (await tellWrongRoute(cluster)) ??
      (await checkAppsRunning(cluster, 'showcase')) ??
      tellSilence(cluster)
    );
  },
  'Remove the key from all ConfigMaps': async (cluster) => {
    const holder = (await cluster.list('configmaps')).find(holdsKey);
    return holder && `The ConfigMap \`${holder.metadata.name}\` holds a private key.`;
  },
});

/** Also in base64, as the manifest of a Secret has it, and in the annotation that `kubectl apply` leaves. */
function holdsKey({ data, binaryData, metadata }: ConfigMap): boolean {
  const text = [data, binaryData, metadata?.annotations]
    .flatMap((values) => Object.values(values ?? {}))
    .join();
  const decoded = text.match(/(?:[A-Za-z\d+/]{4}){10,}/g)?.map(atob) ?? [];
  return [text, ...decoded].join().includes('PRIVATE KEY');
}

async function isDelivered(cluster: GoalCluster, certificate: string): Promise<boolean> {
  const namespace = await cluster.get('namespaces', cluster.namespace);
  const delivered = namespace?.metadata.annotations?.[annotation]?.replace(/\s/g, '');
  return Boolean(delivered && certificate.replace(/\s/g, '').includes(delivered));
}

async function tellWrongRoute(cluster: GoalCluster): Promise<string | undefined> {
  for (const path of ['/', '/rings/7']) {
    const to = await cluster.queryComponent<RouteResult>({
      to: 'ingress router',
      about: { host, path },
    });
    if ('status' in to) return to.message;
    if (to.service !== `${cluster.namespace}/showcase`)
      return `The router sends \`${path}\` to the Service \`${to.service}\`.`;
  }
  return undefined;
}

async function tellSilence(cluster: GoalCluster): Promise<string | undefined> {
  const objects = [];
  for (const resource of ['ingresses', 'services', 'pods', 'networkpolicies'] as const)
    objects.push(...(await cluster.list(resource)).map(({ metadata }) => metadata.resourceVersion));
  const hasAnswered = await cacheTrial(
    cluster,
    objects,
    async () =>
      /^HTTP\S+ 200 .*\nshowcase-/s.test((await callRouter(cluster, host, '/')).response) ||
      undefined,
  );
  return hasAnswered
    ? undefined
    : 'HTTPS requests get no response from a Pod of the Deployment `showcase`.';
}
