import { isTodaysTurn } from '../../exercises/testing/todays-part.ts';

/**
 * Long tests that play on real programs what shorter ones prove every day. `npm test` runs one of these lists a day. The days of
 * other parts that take turns inside of a file must not be a multiple of three, or some would never have one.
 */
const lists: readonly (readonly string[])[] = [
  [
    '.ci/node-versions.test.ts',
    '.ci/terminal/whole-course.test.ts',
    '.ci/class/same-record.test.ts',
    'cluster/stamina/busy-minutes.test.ts',
  ],
  [
    '.ci/marking/marking.test.ts',
    'bin/commands/cluster/blame.test.ts',
    'bin/commands/cluster/goal/goal.test.ts',
    'bin/commands/story.test.ts',
    'cluster/addons/log-collector/living-logs.test.ts',
    'cluster/clients.test.ts',
  ],
  [
    '.ci/broken-install.test.ts',
    '.ci/class/downloads.test.ts',
    '.ci/lessons/try.test.ts',
    '.ci/terminal/endings.test.ts',
    '.ci/yarn.test.ts',
    'cluster/stamina/killed-cluster.test.ts',
    'cluster/tour/official/official-checks.test.ts',
    'grader/classroom/store/postgres/many-workers.test.ts',
  ],
];

/** They get processes of their own, so that the other tests have the same neighbours every day. */
export const proofsInTurn = lists.flat();

/** The tests that rest today. */
export function listResting(): string[] {
  return lists.filter((_, place) => !isTodaysTurn(place, lists.length)).flat();
}
