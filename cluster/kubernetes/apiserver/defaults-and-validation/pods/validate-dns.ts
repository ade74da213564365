// Upstream: kubernetes pkg/apis/core/validation/validation.go, validatePodDNSConfig and ValidateHostAliases.
import type { FieldError, HostAlias, PodDNSConfig, PodSpec } from 'course/kit';
import { requiredValue } from '#apimachinery';
import { dnsSubdomain } from '../fields/text-formats.ts';
import { ipAddress } from '../network/ip-addresses.ts';
import { each, fields, givenText, invalidIf, requiredIf } from './rules.ts';

const resolver = fields<PodDNSConfig>({
  nameservers: (field, servers = []) => [
    ...invalidIf(servers.length > 3, field, servers, 'must not have more than 3 nameservers'),
    ...each(givenText(ipAddress))(field, servers),
  ],
  searches: (field, domains = []) => [
    ...invalidIf(domains.length > 32, field, domains, 'must not have more than 32 search paths'),
    ...invalidIf(
      domains.join(' ').length > 2048,
      field,
      domains,
      'must not have more than 2048 characters (including spaces) in the search list',
    ),
    ...each(givenText(dnsSubdomain))(
      field,
      domains.map((domain) => domain.replace(/\.$/, '')),
    ),
  ],
  options: each((field, { name }) => requiredIf(!name, field, 'must not be empty')),
});

/** What is wrong with a Pod's `dnsConfig`. */
export function checkResolver(
  field: string,
  config: PodDNSConfig | undefined,
  { dnsPolicy }: PodSpec,
): FieldError[] {
  if (dnsPolicy !== 'None' || config?.nameservers?.length) return resolver(field, config);
  const when = 'when `dnsPolicy` is None';
  return config
    ? [requiredValue(`${field}.nameservers`, `must provide at least one DNS nameserver ${when}`)]
    : [requiredValue(field, `must provide \`dnsConfig\` ${when}`)];
}

/** What is wrong with the lines that a Pod wants in its `/etc/hosts`. */
export const checkHostAliases = each(
  fields<HostAlias>({ ip: givenText(ipAddress), hostnames: each(givenText(dnsSubdomain)) }),
);
