import type { ResourceName } from 'course/kit';
import {
  dnsLabel,
  dnsSubdomain,
  letterDnsLabel,
  pathSegment,
  type TextFormat,
} from './fields/text-formats.ts';

/** Names that are no DNS subdomain. */
const special: Partial<Record<ResourceName, TextFormat>> = {
  apiservices: pathSegment,
  certificatesigningrequests: pathSegment,
  events: pathSegment,
  namespaces: dnsLabel,
  poddisruptionbudgets: pathSegment,
  statefulsets: dnsLabel,
  services: letterDnsLabel,
  roles: pathSegment,
  clusterroles: pathSegment,
  rolebindings: pathSegment,
  clusterrolebindings: pathSegment,
};

/** What the names of a resource's objects look like. Upstream: the Validate*Name functions of kubernetes pkg/apis. */
export function nameFormatOf(resource: ResourceName): TextFormat {
  return special[resource] ?? dnsSubdomain;
}
