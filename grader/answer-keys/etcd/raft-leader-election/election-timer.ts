import { expect } from 'vitest';
import { checkScripts, type NodeScript, runScripts, type ScriptResult } from './node-scripts.ts';
import { type Call, electionTick, maxTimeoutTicks, repeatTick } from './nodes.ts';
import { getMessageKinds, getVoteRequests } from './sent-messages.ts';

/** Different seeds produce different timeouts. These include the shortest and the longest. */
const seeds = [1, 2, 3, 4, 5, 6];

/**
 * Expects the script's last call to reset the election timer: no timeout may expire in the next 4
 * ticks, and every timeout must expire within 9.
 */
export function expectTimerReset({ options, calls }: NodeScript, when: string): void {
  const createScripts = (ticks: number) =>
    seeds.map((seed) => ({
      options: { ...options, seed },
      calls: [...calls, ...repeatTick(ticks)],
    }));
  const requestsAfterScript = ({ sent }: ScriptResult) => getVoteRequests(sent.slice(calls.length));
  const earlyMessage = `Vote requests in the 4 ticks after ${when} (electionTick is 5)`;
  checkScripts(createScripts(electionTick - 1), (result) => {
    expect(getMessageKinds(requestsAfterScript(result)), earlyMessage).toEqual([]);
  });
  const lateMessage = `Does the node request votes within 9 ticks after ${when} (electionTick is 5)?`;
  checkScripts(createScripts(maxTimeoutTicks), (result) => {
    expect(requestsAfterScript(result).length > 0, lateMessage).toBe(true);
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
      const description = `Vote requests from ${scripts[i]![0]} before each of ${maxTimeoutTicks} ticks`;
      const actualKind = getMessageKinds(getVoteRequests(sent)).includes(expectedKind)
        ? expectedKind
        : 'nothing';
      expect(actualKind, description).toBe(expectedKind);
    },
  );
}

/**
 * Ticks a node for each seed without delivering any messages, and returns what each sent on each
 * tick.
 */
export function tickInIsolation(seeds: readonly number[], ticks: number) {
  const calls: Call[] = repeatTick(ticks);
  return runScripts(seeds.map((seed) => ({ options: { seed }, calls }))).map(({ sent }) => [
    ...sent,
  ]);
}
