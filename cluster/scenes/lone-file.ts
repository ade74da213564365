import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import type { Input } from '../kubernetes/live/exchange.ts';
import type { Beginning } from '../kubernetes/live/live-cluster.ts';
import { castCore } from '../supervisor/core-cast.ts';
import { CoreProcess } from '../supervisor/core-process.ts';
import { TakenFiles } from '../supervisor/taken-files.ts';

/** A learner's file that is no part of the cluster. It runs alone in a box, as a core does. */
export interface LoneFile {
  /** Rejects if the function throws or does not end. */
  call(name: string, args: readonly unknown[]): Promise<unknown>;
  close(): void;
}

/** Opens the file that the workspace `root` has for an exercise. */
export async function openLoneFile(root: string, id: string): Promise<LoneFile> {
  const exercises = readCatalog(courseRoot).filter((exercise) => exercise.id === id);
  const cast = await castCore('', { exercises, own: [id], files: new TakenFiles(root) });
  const nothing = { saved: { snapshot: [], log: [] } } as unknown as Beginning;
  const box = await CoreProcess.start({ ...cast, stage: writeStage(id) }, nothing);
  return {
    async call(name, args) {
      const answer = await box.exchange({ name, args } as unknown as Input);
      return (answer as { result?: unknown }).result;
    },
    close: () => box.kill(),
  };
}

/** In the place of a cluster: each exchange is one call. */
function writeStage(id: string): string {
  return `
    const file = require(${JSON.stringify(id)});
    exports.remember = exports.begin = () => ['{}', 0];
    exports.exchange = (text) => {
      const { name, args } = JSON.parse(text);
      return [JSON.stringify({ result: file[name](...args) }), 0];
    };`;
}
