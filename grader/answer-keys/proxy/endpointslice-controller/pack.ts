import type { Endpoint, EndpointPort, EndpointSlice, Stored } from 'course/kit';
import {
  type Changes,
  packSlices,
  planSlices,
  type Target,
} from '#exercise/proxy/endpointslice-controller';
import { attachCalls } from '#suite';
import { empty, endpoints, listPods, portsOf, web } from './objects.ts';

/** Packs the Pods that there are now, given as letters or endpoints. A failure tells the call in words. */
export function pack(
  slices: readonly Stored<EndpointSlice>[],
  pods: string | readonly Endpoint[],
  max = 4,
): Changes {
  const now = typeof pods === 'string' ? endpoints(pods) : pods;
  attachCalls(() => [tellPacking(slices, now, max)]);
  return packSlices(slices, now, empty, max);
}

/** A call of `packSlices` in words. */
export function tellPacking(
  slices: readonly Stored<EndpointSlice>[],
  now: readonly Endpoint[],
  max: number,
): string {
  return [
    `packSlices(existing, endpoints, empty, ${max})`,
    ...slices.map((slice) => `  slice ${slice.metadata.name} lists ${listPods(slice.endpoints)}`),
    `  Current Pods: ${listPods(now)}`,
  ].join('\n');
}

/** Plans the slices of the Service `web` for these Pods. A failure tells the call in words. */
export function plan(
  targets: readonly Target[],
  slices: readonly Stored<EndpointSlice>[],
): Changes {
  const on = (ports: readonly EndpointPort[] = []) =>
    ports.length > 0 ? `on port ${portsOf({ ports: [...ports] })}` : 'without ports';
  const pods = targets.map(({ ports, endpoint }) => `${listPods([endpoint])} ${on(ports)}`);
  attachCalls(() => [
    [
      "planSlices(web, 'IPv4', targets, existing, 4)",
      ...slices.map(
        ({ metadata, ports, endpoints }) =>
          `  slice ${metadata.name} ${on(ports)} lists ${listPods(endpoints)}`,
      ),
      `  Current Pods: ${pods.join(', ') || 'none'}`,
    ].join('\n'),
  ]);
  return planSlices(web(), 'IPv4', targets, slices, 4);
}
