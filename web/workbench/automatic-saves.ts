import type { ProgressPort, ResultRecord } from '../../bin/index.ts';

/** What knows whether the learner asked for the last save. */
interface Saving {
  readonly hasSavedItself: boolean;
}

/** The editor saves in the middle of a thought. Such a save is an attempt only if other tests pass than before. */
export function countFairly(progress: ProgressPort, editor: Saving): ProgressPort {
  return {
    ...progress,
    keepVerdict(record, asked) {
      if (asked || !editor.hasSavedItself || isNews(record, progress))
        progress.keepVerdict(record, asked);
    },
  };
}

/** Such a save also leaves the brief in front, unless it passes. */
export function isQuiet({ status }: ResultRecord, editor: Saving): boolean {
  return editor.hasSavedItself && status !== 'passed';
}

function isNews(record: ResultRecord, progress: ProgressPort): boolean {
  if (record.tests.length === 0) return false;
  const last = progress.lastVerdict(record.exercise);
  const isCurrent = progress.read().current?.id === record.exercise;
  return !last || !isCurrent || listPassed(last) !== listPassed(record);
}

function listPassed({ tests }: ResultRecord): string {
  return tests.flatMap(({ id, status }) => (status === 'passed' ? [id] : [])).join('\n');
}
