import { type NetworkPolicy, seededRandom } from 'course/kit';
import type { Connection, Verdict } from '#exercise/proxy/network-policy';
import { type Choice, type Frame, listNames, type SimulationRun } from '#simulation';
import { type Call, connectionOf, hosts, usualCalls } from './hosts.ts';
import { type Offer, offers } from './offers.ts';
import { drawTable } from './picture.ts';

/** What the simulation needs of the exercise's file. */
export interface PolicyPart {
  decide(policies: readonly NetworkPolicy[], connection: Connection): Verdict;
}

const allCalls = hosts.flatMap((from) =>
  hosts.filter((to) => to !== from).map((to): Call => [from, to]),
);

/** Five Pods and the internet, under the policies that the reader has added. */
export class PolicyWorld implements SimulationRun {
  private added: readonly Offer[] = [];
  private verdicts: ReadonlyMap<string, Verdict>;
  private sentences = ['There are no policies, so no Pod is isolated.'];
  private turn: number;

  constructor(
    private readonly part: PolicyPart,
    seed: number,
  ) {
    this.turn = seededRandom(seed).intn(usualCalls.length);
    this.verdicts = this.decideAll();
  }

  step(): void {
    const call = usualCalls[this.turn++ % usualCalls.length]!;
    const [from, to] = call;
    this.sentences = [
      `${from.name} sends a packet to ${to.name} on ${to.protocol} port ${to.port}.`,
      tellVerdict(call, this.verdictOf(call)),
    ];
  }

  choices(): Choice[] {
    return offers.map((offer) => ({
      id: offer.name,
      label: `${this.added.includes(offer) ? 'delete' : 'add'} the policy ${offer.name}`,
    }));
  }

  choose(id: string): void {
    const offer = offers.find(({ name }) => name === id)!;
    const wasAdded = this.added.includes(offer);
    const before = this.verdicts;
    this.added = wasAdded ? this.added.filter((each) => each !== offer) : [...this.added, offer];
    this.verdicts = this.decideAll();
    const changed = allCalls.filter(
      (call) => before.get(keyOf(call))!.allowed !== this.verdictOf(call).allowed,
    );
    const changes = [
      ...tellCalls(
        'Now blocked',
        changed.filter((call) => !this.verdictOf(call).allowed),
      ),
      ...tellCalls(
        'Now allowed',
        changed.filter((call) => this.verdictOf(call).allowed),
      ),
    ];
    this.sentences = [
      wasAdded
        ? `You delete the policy ${id}.`
        : `You add the policy ${id}, which says that ${offer.says}.`,
      ...(changes.length > 0 ? changes : ['The same connections are allowed as before.']),
    ];
  }

  frame(): Frame {
    return {
      sentences: this.sentences,
      picture: drawTable((call) => this.verdictOf(call), this.added),
    };
  }

  private verdictOf(call: Call): Verdict {
    return this.verdicts.get(keyOf(call))!;
  }

  private decideAll(): Map<string, Verdict> {
    const policies = this.added.map(({ policy }) => policy);
    return new Map(
      allCalls.map((call) => [keyOf(call), this.part.decide(policies, connectionOf(call))]),
    );
  }
}

function keyOf([from, to]: Call): string {
  return `${from.name} ${to.name}`;
}

function tellVerdict([from, to]: Call, verdict: Verdict): string {
  if (verdict.allowed) return 'The connection is allowed.';
  const { name } = verdict.direction === 'Egress' ? from : to;
  const isolated = `${name} is isolated for ${verdict.direction.toLowerCase()} by ${listNames(verdict.isolatedBy)}`;
  return `The packet is dropped because ${isolated}, and no rule matches.`;
}

/** One sentence for each server, or for each client if that makes fewer sentences. */
function tellCalls(heading: string, calls: readonly Call[]): string[] {
  const names = (list: readonly Call[], side: number) => [
    ...new Set(list.map((call) => call[side]!.name)),
  ];
  const side = names(calls, 0).length < names(calls, 1).length ? 0 : 1;
  return names(calls, side).map((name) => {
    const group = calls.filter((call) => call[side]!.name === name);
    return `${heading}: from ${listNames(names(group, 0))} to ${listNames(names(group, 1))}.`;
  });
}
