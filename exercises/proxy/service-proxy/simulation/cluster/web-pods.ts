import { t } from '#simulation';
import { node, web } from './addresses.ts';

/** The states that a Pod cycles through. A Pod that comes back isn't ready right away. */
export const podStates = ['ready', 'gone', 'not ready'] as const;
export type PodState = (typeof podStates)[number];

/** A Pod behind the web Service. */
export interface WebPod {
  readonly name: string;
  readonly ip: string;
  readonly nodeName: string;
  readonly state: PodState;
}

/** One Pod on the simulated node and two on other nodes. */
export const initialPods: readonly WebPod[] = [
  { name: 'a', ip: '10.244.1.4', nodeName: node.name, state: 'ready' },
  { name: 'b', ip: '10.244.2.5', nodeName: 'n2', state: 'ready' },
  { name: 'c', ip: '10.244.3.6', nodeName: 'n3', state: 'ready' },
];

/** Returns a Pod's endpoint, such as `10.244.1.4:8080`. */
export function endpointOf({ ip }: WebPod): string {
  return `${ip}:${web.podPort}`;
}

/** Returns the Pod that has or had this endpoint. */
export function findPodByEndpoint(endpoint: string | undefined): WebPod | undefined {
  return initialPods.find((pod) => endpointOf(pod) === endpoint);
}

export function formatPodState(state: PodState): string {
  return { ready: t('pod::ready'), gone: t('item::gone'), 'not ready': t('not ready') }[state];
}
