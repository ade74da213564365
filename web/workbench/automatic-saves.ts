import type { ProgressPort, ResultRecord } from '../../bin/index.ts';

/** Reports whether the editor's last save was automatic. */
interface SaveState {
  readonly wasAutosaved: boolean;
}

/**
 * Wraps the progress port so that an autosave, which can happen mid-edit, only counts as an attempt
 * if it changes which tests pass.
 */
export function ignoreUnchangedAutosaves(progress: ProgressPort, editor: SaveState): ProgressPort {
  return {
    ...progress,
    saveVerdict(record, requested) {
      if (requested || !editor.wasAutosaved || hasNewOutcome(record, progress))
        progress.saveVerdict(record, requested);
    },
  };
}

/**
 * Returns whether to keep showing the brief instead of the verdict, which is the case after an
 * autosave that doesn't pass.
 */
export function isQuietVerdict({ status }: ResultRecord, editor: SaveState): boolean {
  return editor.wasAutosaved && status !== 'passed';
}

function hasNewOutcome(record: ResultRecord, progress: ProgressPort): boolean {
  if (record.tests.length === 0) return false;
  const last = progress.lastVerdict(record.exercise);
  const isCurrent = progress.read().current?.id === record.exercise;
  return !last || !isCurrent || listPassed(last) !== listPassed(record);
}

function listPassed({ tests }: ResultRecord): string {
  return tests.flatMap(({ id, status }) => (status === 'passed' ? [id] : [])).join('\n');
}
