import type { PacketOutcome } from 'course/kit';
import { node } from '../cluster/addresses.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Route } from '../cluster/connection.ts';
import { endpointOf, findPodByEndpoint, type PodState, type WebPod } from '../cluster/web-pods.ts';
import { getEndpoint } from '../kube-proxy.ts';
import { formatPercent } from './format-rule.ts';
import type { TraceEntry } from './trace-entry.ts';

/** Describes what happens to a packet after it has been through all the rules. */
export function describeDelivery(outcome: PacketOutcome, pods: readonly WebPod[]): TraceEntry {
  const { verdict, probability } = outcome;
  if (verdict !== 'ACCEPT') return describeNoConnection(verdict);
  const endpoint = getEndpoint(outcome);
  const pod = pods.find((each) => endpointOf(each) === endpoint);
  const condition = `${formatPercent(probability)} go there`;
  if (!pod)
    return {
      outcome: 'ends',
      location: 'nowhere',
      condition,
      effect: 'no Pod',
      sentence: `The packet is sent to ${endpoint}. No web Pod has that address.`,
    };
  const { name, nodeName, state } = pod;
  const share = probability > 0.999 ? 'All' : `${formatPercent(probability)} of`;
  return {
    outcome: state === 'ready' ? 'fits' : 'ends',
    location: `Pod ${name} on ${nodeName}`,
    condition,
    effect: state === 'ready' ? 'responds' : state,
    sentence: `The packet is sent to ${endpoint}: ${name} on ${nodeName}, ${podStateClauses[state]}. ${share} such packets go there.`,
  };
}

const podStateClauses: Readonly<Record<PodState, string>> = {
  ready: 'which responds',
  'not ready': 'which is not ready, but the rules are stale',
  gone: 'which is gone, but the rules are stale',
};

function describeNoConnection(verdict: 'REJECT' | 'DROP'): TraceEntry {
  const isRejected = verdict === 'REJECT';
  return {
    outcome: 'ends',
    location: 'the client',
    condition: isRejected ? 'gets an error' : 'waits',
    effect: 'no connection',
    sentence: isRejected
      ? 'The client gets an error immediately.'
      : 'The client gets no reply and keeps waiting.',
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
      location: 'with IPVS',
      condition: 'no server',
      effect: 'no connection',
      sentence: 'With IPVS, web has no servers, so the same packet is rejected.',
    };
  const entry = { location: 'with IPVS', condition: 'next in turn', effect: `Pod ${pod.name}` };
  const sentence = `With IPVS, the same packet goes to ${pod.name}, which is next in turn`;
  const isLost = sender === 'outside' && externalPolicy === 'Local' && pod.nodeName !== node.name;
  return isLost
    ? {
        ...entry,
        outcome: 'ends',
        sentence: `${sentence}. Its reply bypasses this node, so the client discards it.`,
      }
    : { ...entry, outcome: 'fits', sentence: `${sentence}.` };
}
