import type { SceneEvent } from '../../../cluster/index.ts';
import { makeVisible } from '../../../text/index.ts';

/** What a file answers can have any length. */
const longestText = 400;

/** Each text becomes one short line that cannot steer a terminal. */
export function makeHarmless(event: SceneEvent): SceneEvent {
  return JSON.parse(JSON.stringify(event), (_, value) => {
    if (typeof value !== 'string') return value;
    const short = value.length > longestText ? `${value.slice(0, longestText)}…` : value;
    return makeVisible(short.replace(/\s+/g, ' '));
  });
}
