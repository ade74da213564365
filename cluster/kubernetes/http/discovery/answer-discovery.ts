import type { Catalog } from '../../apiserver/catalog/catalog.ts';
import { answerObject } from '../answers.ts';
import type { WebAnswer, WebRequest } from '../web-request.ts';
import { describeGroups } from './aggregated.ts';
import { listGroups, listResources, listVersions } from './legacy-discovery.ts';

/**
 * Tells which resources there are: `/api`, `/apis`, `/apis/apps`, `/apis/apps/v1`. Undefined for a path that tells nothing.
 * Upstream: apiserver pkg/endpoints/discovery.
 */
export function answerDiscovery(
  path: string,
  { headers }: Pick<WebRequest, 'headers'>,
  catalog: Catalog,
): WebAnswer | undefined {
  const [prefix, ...names] = path.split('/').filter(Boolean);
  const versions = catalog
    .groupVersions()
    .filter(({ group }) => (group === '') === (prefix === 'api'));
  if (names.length === 0) {
    const version = findAggregatedVersion(headers.accept?.join() ?? '');
    if (!version) return answerObject(prefix === 'api' ? listVersions() : listGroups(versions));
    const type = `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`;
    return answerObject(describeGroups(versions, version), 200, { 'content-type': type });
  }
  const [group, version] = prefix === 'api' ? ['', ...names] : names;
  const same = versions.filter((each) => each.group === group);
  if (same.length === 0 || names.length > 2) return undefined;
  if (version === undefined) return answerObject(listGroups(same).groups[0]);
  const found = same.find((each) => each.version === version);
  return found && answerObject(listResources(found));
}

/** The first form that the client understands and this server knows; kubectl before 1.30 asks for v2beta1 alone. */
function findAggregatedVersion(accept: string): 'v2' | 'v2beta1' | undefined {
  const [, version] =
    /g=apidiscovery\.k8s\.io;v=(v2|v2beta1);as=APIGroupDiscoveryList/.exec(accept) ?? [];
  return version as 'v2' | 'v2beta1' | undefined;
}
