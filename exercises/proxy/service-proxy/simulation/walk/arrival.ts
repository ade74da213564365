import type { PacketOutcome } from 'course/kit';
import { node } from '../cluster/addresses.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Call } from '../cluster/connection.ts';
import { endpointOf, type PodState, type WebPod, webPodAt } from '../cluster/web-pods.ts';
import { goalOf } from '../kube-proxy.ts';
import type { Passage } from './passage.ts';
import { percent } from './rule-words.ts';

/** What comes of a packet that is past all rules. */
export function arrival(outcome: PacketOutcome, pods: readonly WebPod[]): Passage {
  const { verdict, probability } = outcome;
  if (verdict !== 'ACCEPT') return refusal(verdict);
  const goal = goalOf(outcome);
  const pod = pods.find((each) => endpointOf(each) === goal);
  const condition = `${percent(probability)} go there`;
  if (!pod)
    return {
      outcome: 'ends',
      place: 'nowhere',
      condition,
      effect: 'no Pod',
      sentence: `The packet is sent to ${goal}. No web Pod has that address.`,
    };
  const { name, nodeName, state } = pod;
  const share = probability > 0.999 ? 'All' : `${percent(probability)} of`;
  return {
    outcome: state === 'ready' ? 'fits' : 'ends',
    place: `Pod ${name} on ${nodeName}`,
    condition,
    effect: state === 'ready' ? 'responds' : state,
    sentence: `The packet is sent to ${goal}: ${name} on ${nodeName}, ${ends[state]}. ${share} such packets go there.`,
  };
}

const ends: Readonly<Record<PodState, string>> = {
  ready: 'which responds',
  'not ready': 'which is not ready, but the rules are stale',
  gone: 'which is gone, but the rules are stale',
};

function refusal(verdict: 'REJECT' | 'DROP'): Passage {
  const isTold = verdict === 'REJECT';
  return {
    outcome: 'ends',
    place: 'the client',
    condition: isTold ? 'gets an error' : 'waits',
    effect: 'no connection',
    sentence: isTold
      ? 'The client gets an error immediately.'
      : 'The client gets no reply and keeps waiting.',
  };
}

/** Where the same packet goes under ipvs. */
export function ipvsPassage(
  goal: string | undefined,
  { sender }: Call,
  { externalPolicy }: Cluster,
): Passage {
  const pod = webPodAt(goal);
  if (!pod)
    return {
      outcome: 'ends',
      place: 'with IPVS',
      condition: 'no server',
      effect: 'no connection',
      sentence: 'With IPVS, web has no servers, so the same packet is rejected.',
    };
  const passage = { place: 'with IPVS', condition: 'next in turn', effect: `Pod ${pod.name}` };
  const sentence = `With IPVS, the same packet goes to ${pod.name}, which is next in turn`;
  const isLost = sender === 'outside' && externalPolicy === 'Local' && pod.nodeName !== node.name;
  return isLost
    ? {
        ...passage,
        outcome: 'ends',
        sentence: `${sentence}. Its reply bypasses this node, so the client discards it.`,
      }
    : { ...passage, outcome: 'fits', sentence: `${sentence}.` };
}
