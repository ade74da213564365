import type { Wording } from '../../content/index.ts';
import { parseMarkdown, printedSetting, typesetAll, withNotice } from '../../content/index.ts';
import type { Exercise } from '../../exercises/index.ts';
import { type HintLadder, readHints, readTextFile, resolveGroup } from '../../exercises/index.ts';
import { isGroupPassed } from '../../grader/index.ts';
import {
  exerciseProgress,
  type LearnerSession,
  lastVerdict,
  revealHint,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { line, printLines, separatePieces } from '../../text/index.ts';
import { getCurrentLanguage, loadWording } from '../choose-language.ts';
import { findExercise } from '../find-exercise.ts';
import { openSession } from '../session.ts';
import { getPageStyle, printColored } from '../terminal.ts';

interface HintOptions {
  readonly group?: string;
  readonly workspace?: string;
}

/** Prints the next rung of the ladder for the first group that fails, and remembers that it was shown. */
export async function hint(
  id: string,
  wanted: string | undefined,
  options: HintOptions,
): Promise<void> {
  const session = await openSession(options.workspace);
  const exercise = findExercise(session.catalog, id);
  const { language } = readTextFile(exercise, 'hints', getCurrentLanguage(options.workspace));
  const ladder = chooseLadder(session, exercise, language, options.group);
  const seen = exerciseProgress(session.progress.read(), exercise.id).hints[ladder.group] ?? 0;
  const rung =
    wanted === undefined ? Math.min(seen + 1, ladder.rungs.length) : parseRung(wanted, ladder);
  session.progress.update((before) => revealHint(before, exercise.id, ladder.group, rung));
  printColored(rungText(ladder, rung, nextCommand(exercise, options), await loadWording(language)));
}

/** The group asked for, else the first that the last verdict did not pass. Throws UsageError when there is none. */
function chooseLadder(
  { workspace }: LearnerSession,
  exercise: Exercise,
  language: string,
  asked: string | undefined,
): HintLadder {
  const ladders = readHints(exercise, language);
  if (asked !== undefined) return findLadder(ladders, resolveGroup(exercise.id, asked));
  const tests = lastVerdict(workspace, exercise.id)?.tests ?? [];
  const failing = ladders.find(({ group }) => !isGroupPassed(tests, group));
  if (failing) return failing;
  throw new UsageError(
    `Every test group in ${exercise.id} passed the last time it was graded.`,
    'To see hints anyway, add --group TITLE.',
  );
}

function findLadder(ladders: readonly HintLadder[], asked: string): HintLadder {
  const found = ladders.find(({ group }) => group.toLowerCase() === asked.toLowerCase());
  if (found) return found;
  throw new UsageError(
    `There's no test group named "${asked}".`,
    `Available groups: ${ladders.map(({ group }) => group).join(', ')}.`,
  );
}

function parseRung(wanted: string, { group, rungs }: HintLadder): number {
  const number = Number(wanted);
  if (Number.isInteger(number) && number >= 1 && number <= rungs.length) return number;
  throw new UsageError(
    `There's no hint "${wanted}" for ${group}.`,
    `Use a number from 1 to ${rungs.length}, or omit it to get the next hint.`,
  );
}

/** The words that ask for the next rung of the same ladder. */
function nextCommand({ id }: Exercise, { group }: HintOptions): string {
  return `npx course hint ${id}${group === undefined ? '' : ` --group ${JSON.stringify(group)}`}`;
}

function rungText(
  { group, rungs }: HintLadder,
  rung: number,
  next: string,
  wording?: Wording,
): string {
  const style = getPageStyle();
  const more =
    rung < rungs.length ? `Next hint: ${next}` : 'That was the last hint for this group.';
  const setting = printedSetting(style, wording);
  const text = withNotice(typesetAll(parseMarkdown(rungs[rung - 1]!), setting), setting);
  const title = line(`${group}, hint ${rung} of ${rungs.length}`);
  return printLines(separatePieces([[title], text, [line(more)]]), style);
}
