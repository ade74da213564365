import type { Endpoint, EndpointPort, EndpointSlice, Stored } from 'course/kit';
import {
  type Changes,
  packSlices,
  planSlices,
  type Target,
} from '#exercise/proxy/endpointslice-controller';
import { attachCalls } from '#suite';
import { empty, endpoints, formatEndpoints, formatPorts, web } from './objects.ts';

/**
 * Calls the learner's `packSlices` with the current Pods, given as letters or endpoints. A failure
 * message describes the call.
 */
export function pack(
  slices: readonly Stored<EndpointSlice>[],
  pods: string | readonly Endpoint[],
  max = 4,
): Changes {
  const current = typeof pods === 'string' ? endpoints(pods) : pods;
  attachCalls(() => [describePackCall(slices, current, max)]);
  return packSlices(slices, current, empty, max);
}

/** Describes a `packSlices` call for a failure message. */
export function describePackCall(
  slices: readonly Stored<EndpointSlice>[],
  current: readonly Endpoint[],
  max: number,
): string {
  const podName = ({ targetRef }: Endpoint) => targetRef?.name;
  const listed = new Set(slices.flatMap((slice) => (slice.endpoints ?? []).map(podName)));
  const hasNewPods = current.some((each) => !listed.has(podName(each)));
  return [
    `packSlices(existing, endpoints, empty, ${max}), which calls keepPods${hasNewPods ? ' and placePods' : ''}`,
    ...slices.map(
      (slice) => `  slice ${slice.metadata.name} lists ${formatEndpoints(slice.endpoints)}`,
    ),
    `  endpoints: ${formatEndpoints(current)}`,
  ].join('\n');
}

/** Calls the learner's `planSlices` for the Service `web`. A failure message describes the call. */
export function plan(
  targets: readonly Target[],
  slices: readonly Stored<EndpointSlice>[],
): Changes {
  const describePorts = (ports: readonly EndpointPort[] = []) =>
    ports.length > 0 ? `on port ${formatPorts({ ports: [...ports] })}` : 'without ports';
  const pods = targets.map(
    ({ ports, endpoint }) => `${formatEndpoints([endpoint])} ${describePorts(ports)}`,
  );
  attachCalls(() => [
    [
      "planSlices(web, 'IPv4', targets, existing, 4), which calls reuseSlices",
      ...slices.map(
        ({ metadata, ports, endpoints }) =>
          `  slice ${metadata.name} ${describePorts(ports)} lists ${formatEndpoints(endpoints)}`,
      ),
      `  targets: ${pods.join(', ') || 'none'}`,
    ].join('\n'),
  ]);
  return planSlices(web(), 'IPv4', targets, slices, 4);
}

/** The endings of failure messages, which say what the expected and received values are. */
export const compared = {
  writes: 'Compared: the resulting writes, with their Pods sorted',
  sizes: 'Compared: Pods per written slice, and the number deleted',
  createdSizes: 'Compared: the number of Pods in each created slice, sorted',
  createdCount: 'Compared: the number of slices to create',
  updatedSizes: 'Compared: the number of Pods in each updated slice',
  updatedPods: 'Compared: the Pods of each updated slice',
  updatedEndpoints: 'Compared: the endpoints of each updated slice',
};
