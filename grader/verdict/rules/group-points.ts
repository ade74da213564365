import { resolveGroupKeys } from '../../../exercises/index.ts';
import { legacyPoints } from './legacy-points.ts';
import { haveAllPassed } from './test-state.ts';

/** The points that a test group earned, out of its maximum (`worth`). */
export interface GroupPoints {
  readonly group: string;
  readonly earned: number;
  readonly worth: number;
}

interface GroupedTest {
  readonly group: string;
  readonly status: string;
}

/** The fields of a result record that determine its points. Old records have no `groups`. */
interface ScoredRecord {
  readonly exercise: string;
  readonly tests: readonly GroupedTest[];
  readonly groups?: readonly GroupPoints[];
}

type Points = Readonly<Record<string, number>>;

/**
 * Computes each group's points. A group's first test is its basic case and must pass for any
 * points, or else code that returns a constant would score on every test that expects that
 * constant. Once it passes, all tests have an equal share, and the total is rounded down.
 */
export function computeGroupPoints(points: Points, tests: readonly GroupedTest[]): GroupPoints[] {
  return Object.entries(points).map(([group, worth]) => {
    const passed = tests.filter((test) => test.group === group).map(isPassed);
    const share = passed[0] ? passed.filter(Boolean).length / passed.length : 0;
    return { group, earned: Math.floor(worth * share), worth };
  });
}

/**
 * Returns the points that a record's groups earned. Old records without `groups` were scored
 * all-or-nothing per group, and still are.
 */
export function listGroupPoints(
  { exercise, tests, groups }: ScoredRecord,
  points: Points,
): GroupPoints[] {
  if (groups) return [...groups];
  if (tests.length === 0) return computeGroupPoints(points, []);
  const tested = [...new Set(tests.map(({ group }) => group))];
  const legacy = resolveGroupKeys(exercise, legacyPoints[exercise] ?? {});
  const maxByGroup = tested.every((group) => Object.hasOwn(legacy, group)) ? legacy : points;
  const hasCurrentGroups = tested.every((group) => Object.hasOwn(points, group));
  return (hasCurrentGroups ? Object.keys(points) : tested).map((group) => {
    const groupTests = tests.filter((test) => test.group === group);
    const worth = maxByGroup[group] ?? 0;
    return { group, earned: haveAllPassed(groupTests) ? worth : 0, worth };
  });
}

/**
 * Returns the failing first test of each group that earns nothing even though some of its tests
 * pass.
 */
export function findBlockingTests<Test extends GroupedTest>(tests: readonly Test[]): Test[] {
  return [...new Set(tests.map(({ group }) => group))].flatMap((group) => {
    const groupTests = tests.filter((test) => test.group === group);
    return groupTests.some(isPassed) && !isPassed(groupTests[0]!) ? [groupTests[0]!] : [];
  });
}

function isPassed({ status }: GroupedTest): boolean {
  return status === 'passed';
}
