import type { Node, NodeCondition } from 'course/kit';
import { expect } from 'vitest';
import { observe, type Sighting } from '#exercise/controllers/node-lifecycle';
import { attachCalls } from '#suite';
import { lease, startMs, timeAt, timestampAt } from '../objects.ts';

/**
 * One call to `observe`: its time, the node, and its Lease's renewTime if it has one. Times are in
 * seconds.
 */
type Observation = readonly [seconds: number, node: Node, leaseRenewed?: number | undefined];

/** Calls `observe` for each observation in turn, and checks each result's `at`, in seconds. */
export function expectHeartbeats(
  observations: readonly Observation[],
  expected: readonly number[],
): void {
  let seen: Sighting | undefined;
  const results: Sighting[] = [];
  for (const [i, [seconds, node, renewed]] of observations.entries()) {
    attachCalls(() =>
      observations
        .slice(0, i + 1)
        .map((each, j) => describeObservation(each, observations[j - 1], results[j])),
    );
    const previous = seen;
    seen = observe(
      seen,
      node,
      renewed === undefined ? undefined : lease('n1', renewed),
      timeAt(seconds),
    );
    results.push(seen);
    const at = (seen.at - startMs) / 1000;
    if (at === expected[i]) continue;
    const note = explain(observations.slice(0, i), observations[i]!, previous);
    const raw = Number.isNaN(at) || at < 0 ? ` Your result has at: ${seen.at}.` : '';
    expect(
      at,
      `${note}.${raw} Compared: the last result's at, in seconds since n1 was created`,
    ).toBe(expected[i]);
  }
}

/** States what decides an observation. `seen` is the learner's result for the one before it. */
function explain(
  earlier: readonly Observation[],
  [, node, renewed]: Observation,
  seen: Sighting | undefined,
): string {
  const ready = getReady(node);
  if (!seen)
    return `Rule 2: At the first observation, the node has ${ready ? 'a' : 'no'} Ready condition and ${renewed === undefined ? 'no' : 'a'} renewTime`;
  const posted = getReady(earlier.at(-1)![1])?.lastHeartbeatTime;
  const latest = Math.max(...earlier.map(([, , each = -Infinity]) => each));
  const latestSeenAt = earlier.find(([, , each]) => each === latest)?.[0];
  if (seen.ready?.lastHeartbeatTime !== posted)
    return "Rule 3: Your previous result's ready isn't the Ready condition from that observation";
  if (latest > -Infinity && Date.parse(seen.renewTime ?? '') !== timeAt(latest))
    return `Rules 3 and 1: Your previous result's renewTime is ${formatRenewTime(seen.renewTime)}, but the latest was ${timestampAt(latest)}, which you saw at ${latestSeenAt} s`;
  if (ready?.lastHeartbeatTime !== posted)
    return `Rule 1: Ready's lastHeartbeatTime was ${posted ?? 'missing'} at the previous observation, and is now ${ready?.lastHeartbeatTime ?? 'missing'}`;
  if (renewed === undefined)
    return `${latest > -Infinity ? 'Rules 3 and 1' : 'Rule 1'}: Ready's lastHeartbeatTime hasn't changed, and there is no Lease`;
  if (latest === -Infinity) return 'Rule 1: This is the first renewTime so far';
  return `Rule 1: The renewTime ${timestampAt(renewed)} ${renewed > latest ? 'is' : "isn't"} later than ${timestampAt(latest)}, which you saw at ${latestSeenAt} s. Ready's lastHeartbeatTime hasn't changed`;
}

function getReady({ status }: Node): NodeCondition | undefined {
  return status?.conditions?.find(({ type }) => type === 'Ready');
}

/**
 * Describes a call to `observe` and its result, with its Lease's timestamp. The node's conditions
 * are listed only if they've changed, so that the earlier calls fit on the screen.
 */
function describeObservation(
  [seconds, node, renewed]: Observation,
  previous: Observation | undefined,
  result: Sighting | undefined,
): string {
  const conditions = describeConditions(node);
  const isUnchanged = previous && `${describeConditions(previous[1])}` === `${conditions}`;
  const call = `observe(${previous ? 'seen' : 'undefined'}, n1, ${renewed === undefined ? 'undefined' : 'lease'}, ${seconds} s)`;
  return [
    result ? `${call} -> ${describeSighting(result)}` : call,
    ...(isUnchanged ? [] : conditions),
    ...(renewed === undefined ? [] : [`lease: renewTime ${timestampAt(renewed)}`]),
  ].join('\n  ');
}

function describeConditions({ status }: Node): string[] {
  return (
    status?.conditions?.map(
      (each) => `${each.type} ${each.status}, lastHeartbeatTime ${each.lastHeartbeatTime}`,
    ) ?? ['no conditions']
  );
}

function describeSighting({ at, renewTime }: Sighting): string {
  const renewal = renewTime
    ? `, renewTime ${formatRenewTime(renewTime).replace(/^.*T|Z$/g, '')}`
    : '';
  return `at ${(at - startMs) / 1000} s${renewal}`;
}

/** Drops a Lease's microseconds, which are always 0 here, to match the other timestamps. */
function formatRenewTime(renewTime: unknown): string {
  return `${renewTime}`.replace('.000000Z', 'Z');
}
