// Validation of a Pod's name resolution settings.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validatePodDNSConfig and
// ValidateHostAliases.

import type { FieldError, HostAlias, PodDNSConfig, PodSpec } from 'course/kit';
import { requiredValue } from '#apimachinery';
import { each, fields, validString } from '../fields/rules.ts';
import { dnsSubdomain, searchDomain } from '../fields/text-formats.ts';
import { invalidIf, requiredIf, validateEach } from '../fields/validators.ts';
import { ipAddress } from '../network/ip-addresses.ts';

const dnsConfigRules = fields<PodDNSConfig>({
  nameservers: (path, servers = []) => [
    ...invalidIf(servers.length > 3, path, servers, 'must not have more than 3 nameservers'),
    ...validateEach(path, servers, validString(ipAddress)),
  ],
  searches: (path, domains = []) => [
    ...invalidIf(domains.length > 32, path, domains, 'must not have more than 32 search paths'),
    ...invalidIf(
      domains.join(' ').length > 2048,
      path,
      domains,
      'must not have more than 2048 characters (including spaces) in the search list',
    ),
    ...validateEach(path, domains, (itemPath, domain) =>
      domain === '.' ? [] : validString(searchDomain)(itemPath, domain.replace(/\.$/, '')),
    ),
  ],
  options: each((path, { name }) => requiredIf(!name, path, 'must not be empty')),
});

/** Validates a Pod's `dnsConfig`, which is required if `dnsPolicy` is `None`. */
export function validatePodDnsConfig(
  path: string,
  config: PodDNSConfig | undefined,
  { dnsPolicy }: PodSpec,
): FieldError[] {
  if (dnsPolicy !== 'None' || config?.nameservers?.length) return dnsConfigRules(path, config);
  const when = 'when `dnsPolicy` is None';
  return config
    ? [requiredValue(`${path}.nameservers`, `must provide at least one DNS nameserver ${when}`)]
    : [requiredValue(path, `must provide \`dnsConfig\` ${when}`)];
}

/** Validates the entries that a Pod adds to its `/etc/hosts`. */
export const validateHostAliases = each(
  fields<HostAlias>({ ip: validString(ipAddress), hostnames: each(validString(dnsSubdomain)) }),
);
