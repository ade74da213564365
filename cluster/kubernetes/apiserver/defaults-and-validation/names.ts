import type { ResourceName } from 'course/kit';
import {
  dns1035Label,
  dnsLabel,
  dnsSubdomain,
  pathSegment,
  type TextFormat,
} from './fields/text-formats.ts';
import { canonicalIpAddress } from './network/canonical-addresses.ts';

/** The resources whose names use a format other than DNS subdomain. */
const nameFormats: Partial<Record<ResourceName, TextFormat>> = {
  apiservices: pathSegment,
  certificatesigningrequests: pathSegment,
  events: pathSegment,
  ipaddresses: canonicalIpAddress,
  namespaces: dnsLabel,
  poddisruptionbudgets: pathSegment,
  statefulsets: dnsLabel,
  services: dns1035Label,
  roles: pathSegment,
  clusterroles: pathSegment,
  rolebindings: pathSegment,
  clusterrolebindings: pathSegment,
};

/**
 * Returns the format that a resource's object names must have.
 * Upstream: the Validate*Name functions in kubernetes pkg/apis.
 */
export function getNameFormat(resource: ResourceName): TextFormat {
  return nameFormats[resource] ?? dnsSubdomain;
}
