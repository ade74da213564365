// How the commands that bring work back ask about it. `findRisks` decides when they do.
import {
  findRisks,
  type LearnerSession,
  type ReplacedFile,
  type Replacement,
  type Risk,
  replaceFiles,
} from '../../learner/index.ts';
import { joinItems, t } from '../../text/messages.ts';
import { withLazyGrader } from '../with-grader.ts';
import { confirmIfAttended } from './confirm.ts';

type Scope = Pick<LearnerSession, 'workspace' | 'catalog'>;

/** What became of a replacement. */
export interface AppliedReplacement {
  readonly replaced: readonly ReplacedFile[];
  readonly skipped: readonly string[];
  /** The risks that nobody has seen yet, whether or not their files were replaced. */
  readonly warnings: readonly string[];
  /** Whether the learner answered a question about it. */
  readonly wasAsked: boolean;
}

/**
 * Replaces files, after asking about any risks. If nobody answers, `reset` and `undo` go ahead as
 * scripts expect, unless a risk is severe. `init --restore` takes no risk, because it names no file.
 */
export async function applyReplacement(
  scope: Scope,
  replacement: Replacement,
  { yes }: { readonly yes?: boolean | undefined },
): Promise<AppliedReplacement> {
  const risks = await listRisks(scope, replacement);
  const messages = risks.map(({ message }) => message);
  const question = t('Replace {files} anyway? A copy will be saved.', {
    files: joinItems(listFiles(risks)),
  });
  const answer =
    yes || risks.length === 0
      ? 'given'
      : await confirmIfAttended([...messages, question].join('\n'));
  const declined = risks.filter(
    ({ isSevere }) =>
      answer === 'no' ||
      (answer === 'unanswered' && (isSevere || replacement.reason === 'restore')),
  );
  // Half an undo could neither be completed nor redone.
  const skipsAll = declined.length > 0 && replacement.reverts;
  const skipped = skipsAll ? [...replacement.files.keys()] : listFiles(declined);
  const files = new Map([...replacement.files].filter(([file]) => !skipped.includes(file)));
  const wasAsked = answer !== 'given' && answer !== 'unanswered';
  const replaced = replaceFiles(scope.workspace, { ...replacement, files });
  return { replaced, skipped, warnings: wasAsked ? [] : messages, wasAsked };
}

/** Like `findRisks`, with a grader that only starts if it's needed. */
export async function listRisks(
  { workspace, catalog }: Scope,
  replacement: Replacement,
): Promise<Risk[]> {
  return withLazyGrader((getGrader) => findRisks({ workspace, catalog, getGrader }, replacement));
}

/** Says which files were restored or skipped, and why. `retry` is the command that skips none. */
export function describeApplied(
  { replaced, skipped, warnings }: AppliedReplacement,
  retry: string,
): string[] {
  const skip = t('Skipped {files}. To go ahead anyway, run:', { files: joinItems(skipped) });
  return [
    ...warnings,
    ...replaced.map(({ file }) => t('Restored {file}.', { file })),
    ...(skipped.length > 0 ? [skip, `  ${retry}`] : []),
  ];
}

function listFiles(risks: readonly Risk[]): string[] {
  return [...new Set(risks.flatMap(({ files }) => files))];
}
