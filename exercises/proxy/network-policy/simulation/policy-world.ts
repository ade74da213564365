import { seededRandom } from 'course/kit';
import type { Verdict } from '#exercise/proxy/network-policy';
import { type Choice, type Frame, joinWithAnd, msg, type SimulationRun, t } from '#simulation';
import { drawTable } from './draw-table.ts';
import { type HostPair, hosts, samplePairs, toConnection } from './hosts.ts';
import { type SamplePolicy, samplePolicies } from './sample-policies.ts';

/** The exercise's module. */
export type PolicyPart = typeof import('#exercise/proxy/network-policy');

const allPairs = hosts.flatMap((from) =>
  hosts.filter((to) => to !== from).map((to): HostPair => [from, to]),
);

/**
 * A simulated network of five Pods and the internet, subject to the policies that the user has
 * added.
 */
export class PolicyWorld implements SimulationRun {
  private added: readonly SamplePolicy[] = [];
  private verdicts: ReadonlyMap<string, Verdict>;
  private sentences = [t('There are no policies, so no Pod is isolated.')];
  private nextPairIndex: number;

  constructor(
    private readonly part: PolicyPart,
    seed: number,
  ) {
    this.nextPairIndex = seededRandom(seed).intn(samplePairs.length);
    this.verdicts = this.decideAll();
  }

  step(): void {
    const pair = samplePairs[this.nextPairIndex++ % samplePairs.length]!;
    const [from, to] = pair;
    this.sentences = [
      t('{from} sends a packet to {to} on {protocol} port {port}.', {
        from: from.name,
        to: to.name,
        protocol: to.protocol,
        port: to.port,
      }),
      describeVerdict(pair, this.getVerdict(pair)),
    ];
  }

  choices(): Choice[] {
    return samplePolicies.map((sample) => {
      const { name } = sample;
      return this.added.includes(sample)
        ? { id: name, label: t('delete the policy {name}', { name }), target: name }
        : { id: name, label: t('add the policy {name}', { name }) };
    });
  }

  choose(id: string): void {
    const sample = samplePolicies.find(({ name }) => name === id)!;
    const wasAdded = this.added.includes(sample);
    const before = this.verdicts;
    this.added = wasAdded ? this.added.filter((each) => each !== sample) : [...this.added, sample];
    this.verdicts = this.decideAll();
    const changed = allPairs.filter(
      (pair) => before.get(keyOf(pair))!.allowed !== this.getVerdict(pair).allowed,
    );
    const changes = [
      ...describeConnections(
        msg('Now blocked: from {clients} to {servers}.'),
        changed.filter((pair) => !this.getVerdict(pair).allowed),
      ),
      ...describeConnections(
        msg('Now allowed: from {clients} to {servers}.'),
        changed.filter((pair) => this.getVerdict(pair).allowed),
      ),
    ];
    this.sentences = [
      wasAdded
        ? t('You delete the policy {name}.', { name: id })
        : t('You add the policy {name}, which says that {summary}.', {
            name: id,
            summary: t(sample.summary),
          }),
      ...(changes.length > 0 ? changes : [t('The same connections are allowed as before.')]),
    ];
  }

  frame(): Frame {
    return {
      sentences: this.sentences,
      ...drawTable((pair) => this.getVerdict(pair), this.added),
    };
  }

  private getVerdict(pair: HostPair): Verdict {
    return this.verdicts.get(keyOf(pair))!;
  }

  private decideAll(): Map<string, Verdict> {
    const policies = this.added.map(({ policy }) => policy);
    return new Map(
      allPairs.map((pair) => [keyOf(pair), this.part.decide(policies, toConnection(pair))]),
    );
  }
}

function keyOf([from, to]: HostPair): string {
  return `${from.name} ${to.name}`;
}

function describeVerdict([from, to]: HostPair, verdict: Verdict): string {
  if (verdict.allowed) return t('The connection is allowed.');
  const policies = joinWithAnd(verdict.isolatedBy);
  return verdict.direction === 'Egress'
    ? t(
        'The packet is dropped because {pod} is isolated for egress by {policies}, and no rule matches.',
        { pod: from.name, policies },
      )
    : t(
        'The packet is dropped because {pod} is isolated for ingress by {policies}, and no rule matches.',
        { pod: to.name, policies },
      );
}

/**
 * Describes connections with one sentence per server, or per client if that takes fewer sentences.
 */
function describeConnections(message: string, pairs: readonly HostPair[]): string[] {
  const names = (list: readonly HostPair[], side: number) => [
    ...new Set(list.map((pair) => pair[side]!.name)),
  ];
  const side = names(pairs, 0).length < names(pairs, 1).length ? 0 : 1;
  return names(pairs, side).map((name) => {
    const group = pairs.filter((pair) => pair[side]!.name === name);
    return t(message, {
      clients: joinWithAnd(names(group, 0)),
      servers: joinWithAnd(names(group, 1)),
    });
  });
}
