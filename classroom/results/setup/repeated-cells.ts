import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { getScope, weeklyFields } from '../../authors/stray-values/ask-about-repeated-cells.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { isDifferentAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import type { StoreOptions } from '../../store/open-store.ts';
import type { WeekInputs } from './graded-inputs.ts';
import { isNamedAlike, listNearbyWeeks } from './other-weeks.ts';
import { createFinder } from './roster-changes.ts';
import { readSavedRoster } from './saved-roster.ts';

/** The week that's being graded. `createdMs` is undefined in its first run. */
interface ThisWeek extends StoreOptions {
  readonly out: string;
  readonly createdMs: number | undefined;
  readonly rosterPath: string;
  readonly assignment: Assignment;
  readonly answers: Answers;
}

interface EarlierWeek {
  readonly folder: string;
  readonly answers: Answers;
  find(row: RosterLearner): RosterLearner | undefined;
}

/**
 * Sets each student's `repeatedCells`, by comparing the roster with the weeks that were graded
 * before this one. A repeated excuse is suspended until it's confirmed, so that the grade can wait.
 */
export async function markRepeatedCells(
  roster: readonly RosterLearner[],
  week: ThisWeek,
): Promise<RosterLearner[]> {
  const earlier: EarlierWeek[] = [];
  for (const other of await listNearbyWeeks(week.out, week)) {
    if (!isGradedEarlier(other, week)) continue;
    const find = createFinder(await readCells(other, week.assignment));
    earlier.push({
      find,
      folder: shortenPath(other.setup.out),
      answers: new Answers(other.setup.answers),
    });
  }
  return roster.map((row) => {
    const repeatedCells: Record<string, string> = {};
    for (const field of weeklyFields) {
      if (earlier.some(({ answers }) => getScope(answers, field, row.id) === 'term')) continue;
      for (const { find, folder } of earlier) {
        const old = find(row);
        if (row[field] && isDeepStrictEqual(row[field], old?.[field]))
          repeatedCells[field] = folder;
        for (const [column, text] of Object.entries(old?.unparsedCells ?? {})) {
          if (row.unparsedCells?.[column] === text) repeatedCells[`${field} ${column}`] = folder;
        }
      }
    }
    if (Object.keys(repeatedCells).length === 0) return row;
    const isSuspended = repeatedCells.excused && !getScope(week.answers, 'excused', row.id);
    return { ...row, repeatedCells, ...(isSuspended && { excused: false }) };
  });
}

function isGradedEarlier({ setup, rules, createdMs }: WeekInputs, week: ThisWeek): boolean {
  const isSameTerm =
    isNamedAlike(setup.out, week.out) || setup.roster?.path === resolve(week.rosterPath);
  const isOtherWeek =
    rules.dueMs !== week.assignment.dueMs || isDifferentAssignment(rules, week.assignment);
  return isSameTerm && isOtherWeek && createdMs <= (week.createdMs ?? Infinity);
}

/** Parses another week's roster by this week's rules, so that equal cells have equal values. */
async function readCells(week: WeekInputs, rules: Assignment): Promise<RosterLearner[]> {
  if (!week.setup.roster) return [];
  return readSavedRoster({ ...week, rules }, undefined, []).catch((error: unknown) => {
    // This week's roster is valid, so it's not the same one.
    if (error instanceof ClassInputError) return [];
    throw error;
  });
}
