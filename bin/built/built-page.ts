import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import type { LearnerSession } from '../../learner/index.ts';
import {
  createFile,
  lastVerdict,
  learnerFile,
  onDisk,
  statePath,
  unlessMissing,
  type Workspace,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { type Figures, type FileFigures, findBuilt } from './built.ts';
import { builtMarkdown } from './built-markdown.ts';
import { builtWords } from './wording.ts';

/** The figures of each file that has passed, as it is now. */
export function measureBuilt({ workspace, outline, progress }: LearnerSession): Figures {
  const { own } = findBuilt(outline, progress.read());
  return Object.fromEntries(own.map((each) => [each.id, measureFile(workspace, each)]));
}

/** The learner's page as Markdown. Throws UsageError before the first part has passed. */
export function builtPage(session: LearnerSession): string {
  const built = findBuilt(session.outline, session.progress.read());
  if (built.own.length === 0)
    throw new UsageError(builtWords.nothing, 'Run `npx course launch` to open the next exercise.');
  return builtMarkdown(built, measureBuilt(session));
}

/** Saves the page in the workspace, and gives the file's name. A file with another text stays, and the page gets the next number. */
export function savePage({ dir }: Pick<Workspace, 'dir'>, page: string): string {
  return onDisk(dir, () => {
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

function measureFile(workspace: Workspace, exercise: Exercise): FileFigures {
  const text = unlessMissing(() => readFileSync(learnerFile(workspace, exercise), 'utf8'), null);
  const tests = lastVerdict(workspace, exercise.id)?.tests ?? [];
  const passed = tests.filter(({ status }) => status === 'passed').length;
  return {
    lines: text === null ? null : text.split('\n').filter((line) => line.trim() !== '').length,
    tests: tests.length > 0 ? { passed, all: tests.length } : null,
  };
}
