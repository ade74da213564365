import { seededRandom } from 'course/kit';
import { msg, type Simulation } from '#simulation';
import type { NftablesPart } from './simulation/nftables-proxy.ts';
import { ScaleWorld } from './simulation/scale-world.ts';

/** Compares the exercise's ruleset with iptables, in a small cluster and a large one. */
export const simulation: Simulation<NftablesPart> = {
  title: msg('10 Services, then 10,000'),
  about: msg(
    'Each step sends a packet through iptables and nftables, alternating between a small cluster and a large one. The Service web is last in both. Add or remove one of its Pods to see how many lines kube-proxy has to send to the kernel.',
  ),
  begin: (part, seed) => new ScaleWorld(part, seededRandom(seed)),
};
