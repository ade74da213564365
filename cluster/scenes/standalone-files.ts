import type { CoreInput } from '../kubernetes/live/exchange.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import type { CoreBundle } from '../supervisor/core-bundle.ts';
import { CoreProcess } from '../supervisor/core-process.ts';
import type { SceneConnection } from './scene-connection.ts';

/**
 * Runs the learner's files that a scene calls directly, without a cluster. Each gets its own
 * sandbox, like a core.
 */
export class StandaloneFiles {
  readonly #sandboxes = new Map<string, CoreProcess>();
  readonly #loadBundle: (id: string) => Promise<CoreBundle>;

  constructor(loadBundle: (id: string) => Promise<CoreBundle>) {
    this.#loadBundle = loadBundle;
  }

  readonly call: SceneConnection['call'] = async (id, name, args) => {
    const sandbox = this.#sandboxes.get(id) ?? (await this.#open(id));
    return (await sandbox.exchange({ name, args } as unknown as CoreInput, 3)) as never;
  };

  readonly close = (): void => {
    for (const sandbox of this.#sandboxes.values()) sandbox.kill();
  };

  async #open(id: string): Promise<CoreProcess> {
    const emptyOptions = { saved: { snapshot: [], log: [] } } as unknown as LiveClusterOptions;
    const bundle = { ...(await this.#loadBundle(id)), entryCode: generateEntryModule(id) };
    const sandbox = await CoreProcess.start(bundle, emptyOptions);
    this.#sandboxes.set(id, sandbox);
    return sandbox;
  }
}

/**
 * Generates the sandbox's entry module. Instead of running a cluster, it makes one function call
 * per exchange.
 */
function generateEntryModule(id: string): string {
  return `
    const file = require(${JSON.stringify(id)});
    const call = require('core').openRig(${JSON.stringify(id)}, require);
    exports.remember = exports.begin = () => ['{}', 0];
    exports.exchange = (text) => {
      const { name, args } = JSON.parse(text);
      file.stoodIn?.clear();
      const result = call(name, args);
      return [JSON.stringify({ result, stoodIn: [...(file.stoodIn ?? [])] }), 0];
    };`;
}
