import type { Catalog } from '../../apiserver/catalog/catalog.ts';
import { jsonResponse } from '../responses.ts';
import type { WebRequest, WebResponse } from '../web-request.ts';
import { buildAggregatedDiscovery } from './aggregated.ts';
import { listGroups, listResources, listVersions } from './legacy-discovery.ts';

/**
 * Handles discovery paths such as `/api`, `/apis`, `/apis/apps` and `/apis/apps/v1`. Returns
 * undefined for an unknown path.
 * Upstream: apiserver pkg/endpoints/discovery.
 */
export function handleDiscovery(
  path: string,
  { headers }: Pick<WebRequest, 'headers'>,
  catalog: Catalog,
): WebResponse | undefined {
  const [prefix, ...names] = path.split('/').filter(Boolean);
  const versions = catalog
    .groupVersions()
    .filter(({ group }) => (group === '') === (prefix === 'api'));
  if (names.length === 0) {
    const version = findAggregatedVersion(headers.accept?.join() ?? '');
    if (!version) return jsonResponse(prefix === 'api' ? listVersions() : listGroups(versions));
    const type = `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`;
    return jsonResponse(buildAggregatedDiscovery(versions, version), 200, { 'content-type': type });
  }
  const [group, version] = prefix === 'api' ? ['', ...names] : names;
  const groupVersions = versions.filter((each) => each.group === group);
  if (groupVersions.length === 0 || names.length > 2) return undefined;
  if (version === undefined) return jsonResponse(listGroups(groupVersions).groups[0]);
  const groupVersion = groupVersions.find((each) => each.version === version);
  return groupVersion && jsonResponse(listResources(groupVersion));
}

/**
 * Returns the first aggregated discovery version in `Accept` that this server supports. kubectl
 * before 1.30 only requests v2beta1.
 */
function findAggregatedVersion(accept: string): 'v2' | 'v2beta1' | undefined {
  const [, version] =
    /g=apidiscovery\.k8s\.io;v=(v2|v2beta1);as=APIGroupDiscoveryList/.exec(accept) ?? [];
  return version as 'v2' | 'v2beta1' | undefined;
}
