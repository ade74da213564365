import { byAge, type Client } from 'course/kit';
import { findObject } from '#kubernetes-logic';
import type { ClusterParts } from '../../parts.ts';
import { withClassName } from './ingress-classes.ts';
import type { CertificateQuery, CertificateResult } from './queries.ts';

/**
 * Finds the certificate for a host, reading the current Secret. An exact host wins over a wildcard,
 * and the oldest Ingress breaks ties. A `tls` entry without hosts covers the hosts in its Ingress's
 * rules.
 */
export function findCertificate(
  { isOwn, fitsHost }: Pick<ClusterParts['addons/ingress-router'], 'isOwn' | 'fitsHost'>,
  client: Client,
  { serverName }: CertificateQuery,
): CertificateResult {
  const classes = client.list('ingressclasses').items;
  const served = client
    .list('ingresses')
    .items.filter((each) => isOwn(withClassName(each), classes));
  const candidates = served
    .sort(byAge)
    .flatMap(({ metadata: { namespace = '' }, spec }) =>
      (spec?.tls ?? []).flatMap(({ hosts, secretName }) =>
        (hosts?.length ? hosts : (spec?.rules?.map(({ host = '' }) => host) ?? ['']))
          .filter((host) => fitsHost(host, serverName))
          .map((host) => ({ rank: rankHost(host), namespace, secretName })),
      ),
    );
  for (const { namespace, secretName } of candidates.sort((a, b) => a.rank - b.rank)) {
    const secret = secretName ? findObject(client, 'secrets', namespace, secretName) : undefined;
    const { 'tls.crt': certificate, 'tls.key': key } = secret?.data ?? {};
    if (certificate && key) return { certificate, key };
  }
  return null;
}

function rankHost(host: string): number {
  if (host === '') return 2;
  return host.startsWith('*') ? 1 : 0;
}
