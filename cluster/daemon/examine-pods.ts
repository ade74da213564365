import { findIsolation, type Isolation } from '../runtime/isolation/find-isolation.ts';
import { tryPod } from '../runtime/try-pod.ts';
import { createRunFolder } from './run-folder.ts';
import { removeRunFolder } from './running-record.ts';

/** How Pods fare on this computer. */
export interface PodReport {
  readonly walls: Isolation;
  /** Why a Pod did not start or answer, in one line. */
  readonly failure: string | undefined;
}

/** Starts a Pod where a cluster would start it, and removes it again. */
export async function examinePods(): Promise<PodReport> {
  const failure = await tryInRunFolder().catch((error: Error) => error.message);
  return { walls: findIsolation(), failure: failure?.replace(/\s+/g, ' ').slice(0, 300) };
}

async function tryInRunFolder(): Promise<string | undefined> {
  const folder = await createRunFolder();
  return tryPod(folder).finally(() => removeRunFolder(folder));
}
