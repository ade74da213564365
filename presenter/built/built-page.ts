import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { storyId } from '../../exercises/index.ts';
import { listSimulationParts } from '../../grader/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import {
  countOwnLines,
  createFile,
  readVerdict,
  statePath,
  unlessMissing,
  type Workspace,
  withDiskErrors,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { type FileStats, type StatsByExercise, summarizeBuilt } from './built.ts';
import { formatBuiltMarkdown } from './built-markdown.ts';
import { builtWords } from './wording.ts';

/** Returns the current line and test counts of each passed exercise's file. */
export function measureBuilt({ workspace, outline, progress }: LearnerSession): StatsByExercise {
  const { passed } = summarizeBuilt(outline, progress.read());
  return Object.fromEntries(passed.map((each) => [each.id, measureFile(workspace, each)]));
}

/**
 * Returns the learner's "what I built" page as Markdown. Throws UsageError if no part has passed
 * yet.
 */
export function renderBuiltPage(session: LearnerSession): string {
  const built = summarizeBuilt(session.outline, session.progress.read());
  if (built.passed.length === 0)
    throw new UsageError(
      builtWords.nothingBuilt,
      t('Run `npx course launch` to open the next exercise.'),
    );
  // The story runs the same parts as the live cluster.
  const parts = listSimulationParts(storyId);
  return formatBuiltMarkdown(built, measureBuilt(session), session.outline.components, parts);
}

/**
 * Saves the page in the workspace and returns the file name. Never overwrites a file with different
 * content, but uses the next numbered name instead.
 */
export function saveBuiltPage({ dir }: Pick<Workspace, 'dir'>, page: string): string {
  return withDiskErrors(dir, () => {
    for (let number = 1; ; number++) {
      const name = number === 1 ? 'what-i-built.md' : `what-i-built-${number}.md`;
      const path = join(dir, name);
      if (createFile(path, page, statePath(dir, 'tmp')) || hasText(path, page)) return name;
    }
  });
}

function hasText(path: string, text: string): boolean {
  return unlessMissing(() => statSync(path).isFile() && readFileSync(path, 'utf8') === text, false);
}

function measureFile(workspace: Workspace, exercise: Exercise): FileStats {
  const tests = readVerdict(workspace, exercise)?.tests ?? [];
  const passed = tests.filter(({ status }) => status === 'passed').length;
  return {
    lines: countOwnLines(workspace, exercise),
    tests: tests.length > 0 ? { passed, total: tests.length } : null,
  };
}
