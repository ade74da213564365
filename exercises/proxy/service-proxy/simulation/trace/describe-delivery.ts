import type { PacketOutcome } from 'course/kit';
import { joinSentences, msg, t } from '#simulation';
import { node } from '../cluster/addresses.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Route } from '../cluster/connection.ts';
import {
  endpointOf,
  findPodByEndpoint,
  formatPodState,
  type PodState,
  type WebPod,
} from '../cluster/web-pods.ts';
import { getEndpoint } from '../kube-proxy.ts';
import { formatPercent } from './format-rule.ts';
import type { TraceEntry } from './trace-entry.ts';

/** Describes what happens to a packet after it has been through all the rules. */
export function describeDelivery(outcome: PacketOutcome, pods: readonly WebPod[]): TraceEntry {
  const { verdict, probability } = outcome;
  if (verdict !== 'ACCEPT') return describeNoConnection(verdict);
  const endpoint = getEndpoint(outcome)!;
  const pod = pods.find((each) => endpointOf(each) === endpoint);
  const condition = t('{percent} go there', { percent: formatPercent(probability) });
  if (!pod)
    return {
      outcome: 'ends',
      location: t('packet::nowhere'),
      condition,
      effect: t('no Pod'),
      sentence: t('The packet is sent to {endpoint}. No web Pod has that address.', { endpoint }),
    };
  const { name, nodeName, state } = pod;
  const share =
    probability > 0.999
      ? t('All such packets go there.')
      : t('{percent} of such packets go there.', { percent: formatPercent(probability) });
  return {
    outcome: state === 'ready' ? 'fits' : 'ends',
    location: t('Pod {name} on {node}', { name, node: nodeName }),
    pod: name,
    condition,
    effect: state === 'ready' ? t('pod::responds') : formatPodState(state),
    sentence: joinSentences([t(deliveries[state], { endpoint, name, node: nodeName }), share]),
  };
}

const deliveries: Readonly<Record<PodState, string>> = {
  ready: msg('The packet is sent to {endpoint}: {name} on {node}, which responds.'),
  'not ready': msg(
    'The packet is sent to {endpoint}: {name} on {node}, which is not ready, but the rules are stale.',
  ),
  gone: msg(
    'The packet is sent to {endpoint}: {name} on {node}, which is gone, but the rules are stale.',
  ),
};

function describeNoConnection(verdict: 'REJECT' | 'DROP'): TraceEntry {
  const isRejected = verdict === 'REJECT';
  return {
    outcome: 'ends',
    location: t('the client'),
    condition: isRejected ? t('gets an error') : t('client::waits'),
    effect: t('no connection'),
    sentence: isRejected
      ? t('The client gets an error immediately.')
      : t('The client gets no reply and keeps waiting.'),
  };
}

/** Describes where the same packet goes in IPVS mode. */
export function describeIpvsDelivery(
  endpoint: string | undefined,
  { sender }: Route,
  { externalPolicy }: Cluster,
): TraceEntry {
  const pod = findPodByEndpoint(endpoint);
  if (!pod)
    return {
      outcome: 'ends',
      location: t('with IPVS'),
      condition: t('no server'),
      effect: t('no connection'),
      sentence: t('With IPVS, web has no servers, so the same packet is rejected.'),
    };
  const entry = {
    location: t('with IPVS'),
    condition: t('next in turn'),
    effect: `Pod ${pod.name}`,
  };
  const sentence = t('With IPVS, the same packet goes to {name}, which is next in turn.', {
    name: pod.name,
  });
  const isLost = sender === 'outside' && externalPolicy === 'Local' && pod.nodeName !== node.name;
  return isLost
    ? {
        ...entry,
        outcome: 'ends',
        sentence: joinSentences([
          sentence,
          t('Its reply bypasses this node, so the client discards it.'),
        ]),
      }
    : { ...entry, outcome: 'fits', sentence };
}
