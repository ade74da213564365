import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

/** Watches from the version in this line of the log, and reports the deleted rooms. */
const resumeFrom =
  (line: number): GoalAttempt =>
  async (cluster, harness) => {
    const log = (await cluster.get('configmaps', 'billing'))!.data!.log!;
    const version = log.match(/(?<=resourceVersion )\d+/g)!.at(line);
    const url = `/api/v1/namespaces/hotel/configmaps?watch=1&resourceVersion=${version}`;
    const deleted = (await harness.replayWatch(url)).filter(({ type }) => type === 'DELETED');
    const unbilled = deleted.map(({ object }) => object.metadata.name).join(' ');
    await cluster.patch('configmaps', 'billing', { data: { unbilled } });
  };

export const solution = resumeFrom(-1);

/** A watch from the list's version repeats the checkout that was already billed. */
export const nearMiss = resumeFrom(0);

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /^drain\(a watch of the rooms\) → DELETE room-3\d\d, PUT room-2.*PUT room-5\d\d$/,
];
