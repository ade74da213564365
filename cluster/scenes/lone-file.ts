import type { CoreInput } from '../kubernetes/live/exchange.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import type { CoreCast } from '../supervisor/core-cast.ts';
import { CoreProcess } from '../supervisor/core-process.ts';
import type { SceneConnection } from './scene-connection.ts';

/** Learners' files that a scene calls itself. Each runs alone in a box, as a core does. */
export class LoneFiles {
  readonly #boxes = new Map<string, CoreProcess>();
  readonly #castOf: (id: string) => Promise<CoreCast>;

  constructor(castOf: (id: string) => Promise<CoreCast>) {
    this.#castOf = castOf;
  }

  readonly call: SceneConnection['call'] = async (id, name, args) => {
    const box = this.#boxes.get(id) ?? (await this.#open(id));
    return (await box.exchange({ name, args } as unknown as CoreInput, 3)) as never;
  };

  readonly close = (): void => {
    for (const box of this.#boxes.values()) box.kill();
  };

  async #open(id: string): Promise<CoreProcess> {
    const nothing = { saved: { snapshot: [], log: [] } } as unknown as LiveClusterOptions;
    const cast = { ...(await this.#castOf(id)), stage: writeStage(id) };
    const box = await CoreProcess.start(cast, nothing);
    this.#boxes.set(id, box);
    return box;
  }
}

/** In the place of a cluster: each exchange is one call. */
function writeStage(id: string): string {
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
