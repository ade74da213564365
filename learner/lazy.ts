/** Imports the file watcher on demand, because the first frame of the UI doesn't need it. */
export function importWatcher(): Promise<typeof import('./grading/watch-grading.ts')> {
  return import('./grading/watch-grading.ts');
}
