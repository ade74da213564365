/// <reference lib="dom" />
import * as v from 'valibot';
import { storageName } from '../storage/database.ts';

const SavedFunctionSchema = v.object({ code: v.string(), isCarried: v.boolean() });

/** The code in the front page's editor, and whether the warm-up has already taken it. */
type SavedFunction = v.InferOutput<typeof SavedFunctionSchema>;

const storageKey = (): string => `${storageName()} chooseNode`;

/** Returns undefined if nothing readable is saved, or storage is blocked. */
export function readSavedFunction(): SavedFunction | undefined {
  try {
    return v.parse(SavedFunctionSchema, JSON.parse(localStorage.getItem(storageKey()) ?? ''));
  } catch {
    return undefined;
  }
}

export function saveFunction(saved: SavedFunction): void {
  try {
    localStorage.setItem(storageKey(), JSON.stringify(saved));
  } catch {
    // The front page works without storage, and the workbench reports the problem.
  }
}
