import {
  type AllocationResult,
  type DeviceClaim,
  type DeviceClass,
  deepEqual,
  type NodeSelector,
  type ResourceSlice,
} from 'course/kit';
import { appliesTo } from '../../resource-claim/requests.ts';
import type { PooledDevice } from './pools.ts';
import type { Demand } from './search.ts';

export type SatisfiedDemand = Demand & { readonly devices: readonly PooledDevice[] };

/** Builds a claim's `status.allocation` from the devices that were chosen for it. */
export function createAllocationResult(
  claim: DeviceClaim,
  demands: readonly SatisfiedDemand[],
  classes: readonly DeviceClass[],
): AllocationResult {
  const results = demands.flatMap(({ name, devices, request: { adminAccess } }) =>
    devices.map(({ id }) => ({ request: name, ...id, ...(adminAccess && { adminAccess }) })),
  );
  const config = collectConfig(claim, demands, classes);
  const nodeSelector = createNodeSelector(
    demands.flatMap(({ devices }) => devices.map(({ slice }) => slice)),
  );
  return {
    devices: { ...(results.length > 0 && { results }), ...(config.length > 0 && { config }) },
    ...(nodeSelector && { nodeSelector }),
  };
}

/** The claim's configuration comes last, so that it overrides that of the classes. */
function collectConfig(
  { config = [] }: DeviceClaim,
  demands: readonly Demand[],
  classes: readonly DeviceClass[],
): NonNullable<AllocationResult['devices']['config']> {
  const classNames = new Set(demands.map(({ request }) => request.deviceClassName));
  const fromClasses = [...classNames].flatMap((className) => {
    const requests = demands
      .filter(({ request }) => request.deviceClassName === className)
      .map(({ name }) => name);
    const { spec } = classes.find(({ metadata }) => metadata?.name === className)!;
    return (spec?.config ?? []).map((each) => ({
      source: 'FromClass' as const,
      requests,
      ...each,
    }));
  });
  const fromClaim = config
    .filter((each) => demands.some(({ name }) => appliesTo(each, name)))
    .map((each) => ({ source: 'FromClaim' as const, ...each }));
  return [...fromClasses, ...fromClaim];
}

/** Selects the nodes that can reach all of the slices. Returns undefined if every node can. */
function createNodeSelector(slices: readonly ResourceSlice[]): NodeSelector | undefined {
  const nodeName = slices.find(({ spec }) => spec.nodeName)?.spec.nodeName;
  if (nodeName) {
    const matchFields = [{ key: 'metadata.name', operator: 'In', values: [nodeName] }];
    return { nodeSelectorTerms: [{ matchFields }] };
  }
  // A slice's selector has exactly one term.
  const terms = slices.flatMap(({ spec }) => spec.nodeSelector?.nodeSelectorTerms ?? []);
  const fields = (['matchExpressions', 'matchFields'] as const).flatMap((field) => {
    const all = terms.flatMap((term) => term[field] ?? []);
    const distinct = all.filter(
      (each, index) => all.findIndex((other) => deepEqual(each, other)) === index,
    );
    return distinct.length > 0 ? [[field, distinct]] : [];
  });
  return fields.length > 0 ? { nodeSelectorTerms: [Object.fromEntries(fields)] } : undefined;
}
