import type { Pod, ResourceEventHandler, Stored } from 'course/kit';
import { describePod } from './fake-server.ts';

/**
 * Returns a handler that appends each call to `lines` in the brief's notation:
 * `onAdd(d/a version 1, true)`.
 */
export function recordCalls(lines: string[]): ResourceEventHandler<Pod> {
  return {
    onAdd: (object, isInInitialList) => {
      lines.push(`onAdd(${describePod(object)}, ${isInInitialList})`);
    },
    onUpdate: (before, after) => {
      const uids = [before, after].map(({ metadata }: Stored<Pod>) => metadata.uid);
      const changed = uids[0] === uids[1] ? '' : `, uid ${uids.join(' to ')}`;
      lines.push(`onUpdate(${describePod(before)}, ${describePod(after)})${changed}`);
    },
    onDelete: (object) => {
      if (!('lastKnown' in object)) lines.push(`onDelete(${describePod(object)})`);
      else
        lines.push(`onDelete({ key: ${object.key}, lastKnown: ${describePod(object.lastKnown)} })`);
    },
  };
}
