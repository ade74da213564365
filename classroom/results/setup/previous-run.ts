import { resolve } from 'node:path';
import { loadStoredClass, type StoredClass } from '../../authors/read-class/read-class.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { hasClass, openStoreToRead, type StoreOptions } from '../../store/open-store.ts';
import { type GradedInputs, readGradedInputs } from './graded-inputs.ts';

/** The state that a graded class carries over to its next run. */
export interface PreviousRun extends StoredClass {
  /** Null if they weren't saved. */
  readonly inputs: GradedInputs | null;
  readonly rules: GradingRules;
  readonly hasRoster: boolean;
}

/**
 * Loads the previous run's state from an output folder. Returns null if no class was graded there.
 */
export async function loadPreviousRun(
  out: string,
  options: StoreOptions,
): Promise<PreviousRun | null> {
  if (!hasClass(out)) return null;
  const store = await openStoreToRead(out, options);
  try {
    const { data } = store;
    const rules = await data.facts.get('rules');
    if (rules === null) return null;
    return {
      inputs: await readGradedInputs(data, out),
      hasRoster: (await data.learners()).some(({ inRoster }) => inRoster),
      ...(await loadStoredClass(store, resolve(out, 'submissions'))),
      rules,
    };
  } finally {
    await store.close();
  }
}
