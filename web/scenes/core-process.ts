// The browser's replacement for cluster/supervisor/core-process.ts.

import type { CoreInput, CoreOutput, LiveClusterOptions } from '../../cluster/browser.ts';
import { type CoreBundle, entryFile } from '../../cluster/browser.ts';
import { FreshWorker } from '../grading/fresh-worker.ts';
import { readImports } from '../grading/read-imports.ts';
import type { CoreCommand } from '../worker/protocol.ts';
import { asNodeStack } from '../worker/stack.ts';

/**
 * The time limit for one exchange. Loop guards stop a learner's infinite loop sooner, and report
 * its line.
 */
const timeLimitMs = 8000;

/** Runs a cluster's core in a Web Worker, together with the learner's files. */
export class CoreProcess {
  readonly #worker = FreshWorker.take();

  static async start(bundle: CoreBundle, options: LiveClusterOptions): Promise<CoreProcess> {
    const partRequires = (bundle.parts ?? []).map((id) => `require('${id}')`).join();
    const imports = await readImports(
      { file: entryFile, code: bundle.entryCode + partRequires },
      bundle,
    );
    const load = { entry: { file: entryFile, code: bundle.entryCode }, imports, timeLimitMs };
    const core = new CoreProcess();
    try {
      await core.#run({ command: 'begin', text: JSON.stringify(options), load });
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
    const failures = output.failures?.map((failure) => ({
      ...failure,
      error: asNodeStack(failure.error),
    }));
    return failures ? { ...output, failures } : output;
  }

  kill(): void {
    this.#worker.stop();
  }

  async #run(command: CoreCommand): Promise<unknown> {
    const result = await this.#worker.send(command, { timeLimitMs });
    if (result !== 'silent' && result.type === 'answer' && result.text)
      return JSON.parse(result.text);
    if (result !== 'silent' && result.type === 'error') throw rebuildError(result.message);
    this.kill();
    throw new Error('it never finishes, probably because of an infinite loop');
  }
}

/** Rebuilds an error from its stack trace, whose first line has the name and message. */
function rebuildError(stack: string): Error {
  const message = stack.split('\n')[0];
  return Object.assign(new Error(message), { name: '', stack: asNodeStack(stack) });
}
