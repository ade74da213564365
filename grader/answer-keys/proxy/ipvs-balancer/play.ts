import { type RealServer, type Scheduler, VirtualServer } from '#exercise/proxy/ipvs-balancer';
import { attachCalls, type BatchStep, callAll } from '#suite';
import { answersIn, callsOf, countConnections, type Story } from './story.ts';

/** Who got each packet of the story, as the learner's virtual server says. */
export function play(scheduler: Scheduler, story: Story): unknown[] {
  return playOne(scheduler, story).answers;
}

/** The connections of each server after the story: `1 active, 2 ended`. */
export function countAfter(story: Story): Played['connections'] {
  return playOne('rr', story, '  realServers').connections;
}

/** A failure tells the story, and what was asked after it. */
function playOne(scheduler: Scheduler, story: Story, ...asked: string[]): Played {
  const [played] = playAll(scheduler, [story]);
  attachCalls(() => [[tellPlay(scheduler, story, played!.answers), ...asked].join('\n')]);
  return played!;
}

/** The same for many stories, each with a virtual server of its own, in one crossing, and the list at the end of each. */
export function playAll(scheduler: Scheduler, stories: readonly Story[]): Played[] {
  const steps: BatchStep[] = [];
  const played = stories.map((story) => {
    const calls = callsOf(story);
    const on = steps.length;
    steps.push(
      { new: VirtualServer, args: [scheduler] },
      ...calls.map((call) => ({ on, ...call })),
      { on, get: 'realServers' },
    );
    return { calls, from: on + 1, to: steps.length - 1 };
  });
  const values = callAll(steps);
  return played.map(({ calls, from, to }) => ({
    answers: answersIn(calls, values.slice(from, to)),
    connections: countConnections(values[to] as RealServer[]),
  }));
}

interface Played {
  readonly answers: unknown[];
  readonly connections: Record<string, string>;
}

/** One call a line, each packet with the answer that it got. */
export function tellPlay(scheduler: Scheduler, story: Story, answers: readonly unknown[]): string {
  const left = [...answers];
  const lines = callsOf(story).map(({ method, args }) => {
    const [first, weight] = args;
    if (method !== 'receive')
      return `${method}('${first}'${weight === undefined ? '' : `, ${weight}`})`;
    const { client, flag } = first as { client: string; flag?: string };
    return `receive({ client: '${client}'${flag ? `, flag: '${flag}'` : ''} }) -> ${left.shift()}`;
  });
  const shown = lines.length > 30 ? [...lines.slice(0, 10), '...', ...lines.slice(-10)] : lines;
  return [`new VirtualServer('${scheduler}')`, ...shown].join('\n  ');
}
