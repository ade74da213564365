import { type Exercise, resolveGroups } from '../../../exercises/index.ts';
import type { SuiteCode } from '../thread/protocol.ts';
import { withSuiteLine } from './locate-in-suite.ts';

/**
 * Throws if nobody can earn a group's points by accident: all its tests are skipped, or it's missing
 * while another group has a title that earns nothing. A suite may leave a group out on purpose.
 */
export function checkGroups({ id, points }: Exercise, suite: SuiteCode): void {
  const groups = resolveGroups(id, suite.groups ?? []);
  const unscored = groups.find(({ group, runs }) => runs && !Object.hasOwn(points, group));
  for (const title of Object.keys(points)) {
    const defined = groups.filter(({ group }) => group === title);
    const culprit = defined[0] ?? unscored;
    if (!culprit || defined.some(({ runs }) => runs)) continue;
    const message = defined[0]
      ? `every test of "${title}" is skipped, so nobody can earn its points: keep at least one`
      : `nobody can earn the points for "${title}", and "${culprit.group}" earns none: use the titles in exercise.json`;
    throw new Error(withSuiteLine(message, culprit.stack, suite.sourceMap));
  }
}
