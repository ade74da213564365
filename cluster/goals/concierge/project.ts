// The directory in which the learner writes their controller. It outlives the goal.
import { createHash } from 'node:crypto';
import { existsSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readTranslation } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { getMessages, t } from '../../../text/messages.ts';
import { describeSkip, type TrialResult } from './run-trials.ts';
import { trials } from './trials.ts';

const originals = join(courseRoot, 'cluster', 'goals', 'concierge', 'folder');

export function getProjectDir(workspace: string): string {
  return join(workspace, 'concierge');
}

export function readOriginal(file: string): string {
  return readFileSync(join(originals, file), 'utf8');
}

/** Creates whichever of the files are missing. */
export function createProject(dir: string): void {
  mkdirSync(dir, { recursive: true });
  createFile(
    dir,
    'README.md',
    readTranslation(join(originals, 'README.md'), getMessages()?.language).text,
  );
  createFile(dir, 'crd.yaml', readOriginal('crd.yaml'));
  createFile(dir, 'run', readOriginal('run'), 0o755);
}

function createFile(dir: string, name: string, text: string, mode?: number): void {
  if (!existsSync(join(dir, name))) writeFileSync(join(dir, name), text, { mode });
}

/**
 * Returns a value that changes when the learner edits their project. A false alarm only repeats
 * some trials, so it leaves out no more than what's large: dependencies and hidden directories.
 */
export function getFingerprint(dir: string): string {
  const exclude = ['**/node_modules', '**/__pycache__', 'REPORT.md', 'rbac.yaml'];
  const hash = createHash('sha256');
  for (const file of globSync('**', { cwd: dir, exclude }).sort()) {
    const stats = statSync(join(dir, file), { throwIfNoEntry: false });
    if (stats?.isFile()) hash.update(`${file} ${stats.size} ${stats.mtimeMs}\n`);
  }
  return hash.digest('hex');
}

/** Adds what a finished project needs to stand on its own. */
export function finishProject(dir: string, results: readonly TrialResult[]): void {
  createFile(dir, 'rbac.yaml', readOriginal('rbac.yaml'));
  writeFileSync(join(dir, 'REPORT.md'), formatReport(results));
}

function formatReport(results: readonly TrialResult[]): string {
  const rows = trials.map(({ id, title }) => {
    const { outcome, changes, restarts } = results.find((result) => result.id === id)!;
    const text = outcome === 'survived' ? t('survived') : t('skipped');
    return `| ${t(title)} | ${text} | ${changes} | ${restarts} |`;
  });
  const paragraphs = [
    `# ${t('What this controller survived')}`,
    t(
      'On {date}, it was run as a black box behind a proxy, which injected faults and checked the rules in README.md after every write.',
      { date: new Date().toLocaleDateString('sv') },
    ),
    [t('| Trial | Result | Changes | Restarts |'), '|---|---|---|---|', ...rows].join('\n'),
    ...(results.some(({ outcome }) => outcome === 'skipped') ? [describeSkip()] : []),
    `## ${t("What wasn't tested")}`,
    t(
      "It never ran twice at once, so it may need leader election. It had at most two Keys, in one namespace, and no one else's Secret had a Key's name. Nobody removed a Secret's labels. It also has no container image yet.",
    ),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
