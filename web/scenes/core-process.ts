// Stands for cluster/supervisor/core-process.ts.

import type { CoreInput, CoreOutput, LiveClusterOptions } from '../../cluster/browser.ts';
import { type CoreBundle, entryFile } from '../../cluster/browser.ts';
import { FreshWorker } from '../grading/fresh-worker.ts';
import { readImports } from '../grading/read-imports.ts';
import type { CoreOrder } from '../worker/protocol.ts';
import { asNodeStack } from '../worker/stack.ts';

/** For one exchange. The loops of an unfinished file end themselves sooner, with their line. */
const timeLimitMs = 8000;

/** The worker in which a cluster's core runs, together with the learner's files. */
export class CoreProcess {
  readonly #worker = FreshWorker.take();

  static async start(cast: CoreBundle, beginning: LiveClusterOptions): Promise<CoreProcess> {
    const named = (cast.parts ?? []).map((id) => `require('${id}')`).join();
    const imports = await readImports({ file: entryFile, code: cast.entryCode + named }, cast);
    const load = { entry: { file: entryFile, code: cast.entryCode }, imports, timeLimitMs };
    const core = new CoreProcess();
    try {
      await core.#run({ command: 'begin', text: JSON.stringify(beginning), load });
      return core;
    } catch (error) {
      core.kill();
      throw error;
    }
  }

  async exchange(input: CoreInput): Promise<CoreOutput> {
    const output = (await this.#run({
      command: 'exchange',
      text: JSON.stringify(input),
    })) as CoreOutput;
    const failures = output.failures?.map((fault) => ({
      ...fault,
      error: asNodeStack(fault.error),
    }));
    return failures ? { ...output, failures } : output;
  }

  kill(): void {
    this.#worker.stop();
  }

  async #run(order: CoreOrder): Promise<unknown> {
    const result = await this.#worker.send(order, { timeLimitMs });
    if (result !== 'silent' && result.type === 'answer' && result.text)
      return JSON.parse(result.text);
    if (result !== 'silent' && result.type === 'error') throw rebuildError(result.message);
    this.kill();
    throw new Error('it never finishes, probably because of an infinite loop');
  }
}

/** The first line of the stack has the name and the message. */
function rebuildError(stack: string): Error {
  const message = stack.split('\n')[0];
  return Object.assign(new Error(message), { name: '', stack: asNodeStack(stack) });
}
