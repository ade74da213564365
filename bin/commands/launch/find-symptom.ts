import { fork } from 'node:child_process';
import { builtFile } from '../../../grader/index.ts';
import { isWindows, lowerPriority } from '../../../platform/index.ts';
import { getMessages, type MessageCatalog } from '../../../text/messages.ts';

/** What `symptom-program.ts` plays, and in which language. */
export interface SymptomRequest {
  readonly root: string;
  readonly exercise: string;
  readonly nextStep: number;
  readonly messages?: MessageCatalog | undefined;
}

/** Runs `symptom-program.ts`. Resolves to null if it finds nothing or is aborted. */
export function findSymptom(request: SymptomRequest, signal: AbortSignal): Promise<string | null> {
  const { promise, resolve, reject } = Promise.withResolvers<string | null>();
  // Signals from the terminal must not end it before it has killed its sandboxes.
  const child = fork(builtFile('symptom-program.js'), {
    stdio: 'ignore',
    execArgv: [],
    detached: !isWindows,
  });
  const finish = (symptom = '') => {
    resolve(symptom || null);
    if (child.connected) child.disconnect();
    child.unref();
  };
  lowerPriority(child.pid);
  child.once('message', finish);
  child.on('error', reject);
  child.once('exit', (code) => reject(new Error(`the scene's process exited with code ${code}`)));
  signal.addEventListener('abort', () => finish());
  if (child.connected) child.send({ ...request, messages: getMessages() });
  return promise;
}
