import { findIsolation, type Isolation } from '../runtime/isolation/find-isolation.ts';
import { tryPod } from '../runtime/try-pod.ts';
import { createRunFolder } from './run-folder.ts';
import { removeRunFolder } from './running-record.ts';

/** Whether Pods work on this host, and how they're isolated. */
export interface PodReport {
  readonly isolation: Isolation;
  /** A one-line reason why the test Pod didn't start or respond. */
  readonly failure: string | undefined;
}

/** Starts a test Pod the way a cluster would, then removes it. */
export async function examinePods(): Promise<PodReport> {
  const failure = await tryInRunFolder().catch((error: Error) => error.message);
  return { isolation: findIsolation(), failure: failure?.replace(/\s+/g, ' ').slice(0, 300) };
}

async function tryInRunFolder(): Promise<string | undefined> {
  const folder = await createRunFolder();
  return tryPod(folder).finally(() => removeRunFolder(folder));
}
