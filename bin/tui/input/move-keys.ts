import type { Outcome } from '../session/outcome.ts';
import type { World } from '../session/world.ts';
import type { Movement } from '../text/page.ts';
import { isEnd, isTop } from './block-reasons.ts';
import type { Key } from './key.ts';
import type { MoveFacts } from './key-facts.ts';

/** What a screen does when the learner moves. */
type Move<State> = (state: State, world: World, to: Movement) => Outcome<State>;

/** The keys that move through a list; `rank` is the footer's. */
export function listKeys<State>(move: Move<State>, rank = 3): Key<State, MoveFacts>[] {
  const up = moveKey(move, 'up', ['up', 'k'], 'Move up');
  const down = moveKey(move, 'down', ['down', 'j'], 'Move down');
  return [
    { ...down, footer: { rank, word: 'move' }, twin: up },
    up,
    moveKey(move, 'page-down', ['space', 'pagedown', 'ctrl+f'], 'Page down'),
    moveKey(move, 'page-up', ['b', 'pageup', 'ctrl+b'], 'Page up'),
    moveKey(move, 'half-down', ['ctrl+d'], 'Half page down'),
    moveKey(move, 'half-up', ['ctrl+u'], 'Half page up'),
    moveKey(move, 'top', ['g', 'home'], 'Go to the top'),
    moveKey(move, 'bottom', ['G', 'end'], 'Go to the end'),
  ];
}

/** The same keys for a text, which is read page by page. */
export function textKeys<State>(move: Move<State>): Key<State, MoveFacts>[] {
  const [down, up, pageDown, ...others] = listKeys(move);
  return [
    { ...down!, footer: { rank: 7, word: 'move' } },
    up!,
    { ...pageDown!, footer: { rank: 4, word: 'page' } },
    ...others,
  ];
}

/** One key that moves; at the end of its way it cannot work. */
export function moveKey<State>(
  move: Move<State>,
  to: Movement,
  keys: readonly string[],
  does: string,
): Key<State, MoveFacts> {
  const isForward = to === 'bottom' || to.endsWith('down');
  return {
    keys,
    does,
    blocked: isForward ? isEnd : isTop,
    isObvious: true,
    press: (state, world) => move(state, world, to),
  };
}
