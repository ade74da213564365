import { resolveGroupKeys } from '../../../exercises/index.ts';
import { pointsBefore } from './points-before.ts';

/** What one group of tests earned, of what it is worth. */
export interface GroupPoints {
  readonly group: string;
  readonly earned: number;
  readonly worth: number;
}

interface GroupedTest {
  readonly group: string;
  readonly status: string;
}

/** A grading, as far as its points go. `groups` is missing in old records. */
interface Pointed {
  readonly exercise: string;
  readonly tests: readonly GroupedTest[];
  readonly groups?: readonly GroupPoints[];
}

type Points = Readonly<Record<string, number>>;

/**
 * What each group earns. Its first test is its plain case: without it there is nothing, or code that always gives the same
 * would earn something with each test that expects just that. With it, all tests of the group have an equal share, rounded
 * down to a whole number.
 */
export function earnPoints(points: Points, tests: readonly GroupedTest[]): GroupPoints[] {
  return Object.entries(points).map(([group, worth]) => {
    const passed = tests.filter((test) => test.group === group).map(isPassed);
    const share = passed[0] ? passed.filter(Boolean).length / passed.length : 0;
    return { group, earned: Math.floor(worth * share), worth };
  });
}

/** What the groups of a grading earned. One from before records said so earned by whole groups, and keeps that. */
export function listGroupPoints(
  { exercise, tests, groups }: Pointed,
  points: Points,
): GroupPoints[] {
  if (groups) return [...groups];
  if (tests.length === 0) return earnPoints(points, []);
  const tested = [...new Set(tests.map(({ group }) => group))];
  const then = resolveGroupKeys(exercise, pointsBefore[exercise] ?? {});
  const worthOf = tested.every((group) => Object.hasOwn(then, group)) ? then : points;
  const isOfToday = tested.every((group) => Object.hasOwn(points, group));
  return (isOfToday ? Object.keys(points) : tested).map((group) => {
    const own = tests.filter((test) => test.group === group);
    const worth = worthOf[group] ?? 0;
    return { group, earned: own.length > 0 && own.every(isPassed) ? worth : 0, worth };
  });
}

/** Of each group that earns nothing although some of its tests pass, the first test: it did not pass. */
export function findBlockingTests<Test extends GroupedTest>(tests: readonly Test[]): Test[] {
  return [...new Set(tests.map(({ group }) => group))].flatMap((group) => {
    const own = tests.filter((test) => test.group === group);
    return own.some(isPassed) && !isPassed(own[0]!) ? [own[0]!] : [];
  });
}

function isPassed({ status }: GroupedTest): boolean {
  return status === 'passed';
}
