import { expect } from 'vitest';
import { attachCalls } from '#suite';
import { checkScripts, type NodeScript, runScripts, type ScriptResult } from './node-scripts.ts';
import { type Call, electionTick, maxTimeoutTicks, repeatTick } from './nodes.ts';
import { getMessageKinds, getVoteRequests } from './sent-messages.ts';

/** Different seeds produce different timeouts. These include the shortest and the longest. */
const seeds = [1, 2, 3, 4, 5, 6];

/**
 * Expects the script's last call to reset the election timer: no timeout may expire in the next 4
 * ticks, and every timeout must expire within 9.
 */
export function expectTimerReset({ options, calls }: NodeScript, note: string): void {
  const createScripts = (ticks: number) =>
    seeds.map((seed) => ({
      options: { ...options, seed },
      calls: [...calls, ...repeatTick(ticks)],
    }));
  const requestsAfterScript = ({ sent }: ScriptResult) => getVoteRequests(sent.slice(calls.length));
  const earlyMessage = `${note} The next timeout takes at least 5 ticks. Compared: the vote requests in the next 4 ticks`;
  checkScripts(createScripts(electionTick - 1), (result) => {
    expect(getMessageKinds(requestsAfterScript(result)), earlyMessage).toEqual([]);
  });
  const lateMessage = `${note} The next timeout takes at most 9 ticks. Compared: the number of vote requests in the next 9 ticks`;
  checkScripts(createScripts(maxTimeoutTicks), (result) => {
    expect(requestsAfterScript(result).length, lateMessage).toBeGreaterThan(0);
  });
}

/**
 * Expects each script to produce a vote request, because the messages that keep arriving must not
 * reset the election timer.
 */
export function expectTimerNotReset(
  scripts: readonly (readonly [string, NodeScript])[],
  expectedKind: string,
): void {
  checkScripts(
    scripts.map(([, script]) => script),
    ({ sent }, i) => {
      const kinds = getMessageKinds(getVoteRequests(sent));
      if (kinds.includes(expectedKind)) return;
      const note = `${scripts[i]![0]} before each of ${maxTimeoutTicks} ticks, and should still time out`;
      expect(kinds, `${note}. Compared: the vote requests that it sent`).toEqual([expectedKind]);
    },
  );
}

/**
 * Ticks a node for each seed without delivering any messages, and returns what each sent on each
 * tick.
 */
export function tickInIsolation(seeds: readonly number[], ticks: number) {
  attachCalls(() => [
    `new Election(config), with electionTick ${electionTick}`,
    `election.tick(), ${ticks} times for each node`,
  ]);
  const calls: Call[] = repeatTick(ticks);
  return runScripts(seeds.map((seed) => ({ options: { seed }, calls }))).map(({ sent }) => [
    ...sent,
  ]);
}
