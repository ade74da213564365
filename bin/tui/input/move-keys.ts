import { msg } from '../../../text/messages.ts';
import type { Outcome } from '../session/outcome.ts';
import type { ScreenContext } from '../session/screen-context.ts';
import type { Movement } from '../text/page.ts';
import { ifAtEnd, ifAtTop } from './disabled-reasons.ts';
import type { KeyBinding } from './key-binding.ts';
import type { MoveKeyContext } from './key-context.ts';

/** A screen's handler for the movement keys. */
type MoveHandler<State> = (state: State, context: ScreenContext, to: Movement) => Outcome<State>;

/** Creates the bindings for moving through a list. `rank` is their footer rank. */
export function listKeys<State>(
  move: MoveHandler<State>,
  rank = 3,
): KeyBinding<State, MoveKeyContext>[] {
  const up = moveKey(move, 'up', ['up', 'k'], msg('Move up'));
  const down = moveKey(move, 'down', ['down', 'j'], msg('Move down'));
  return [
    { ...down, footer: { rank, label: msg('key::move') }, pairedWith: up },
    up,
    moveKey(move, 'page-down', ['space', 'pagedown', 'ctrl+f'], msg('Page down')),
    moveKey(move, 'page-up', ['b', 'pageup', 'ctrl+b'], msg('Page up')),
    moveKey(move, 'half-down', ['ctrl+d'], msg('Half page down')),
    moveKey(move, 'half-up', ['ctrl+u'], msg('Half page up')),
    moveKey(move, 'top', ['g', 'home'], msg('Go to the top')),
    moveKey(move, 'bottom', ['G', 'end'], msg('Go to the end')),
  ];
}

/**
 * Creates the same bindings as `listKeys`, but with a footer that favors paging, as suits a long
 * text.
 */
export function pagerKeys<State>(move: MoveHandler<State>): KeyBinding<State, MoveKeyContext>[] {
  const [down, up, pageDown, ...others] = listKeys(move);
  return [
    { ...down!, footer: { rank: 7, label: msg('key::move') } },
    up!,
    { ...pageDown!, footer: { rank: 4, label: msg('key::page') } },
    ...others,
  ];
}

/** Creates the bindings for moving through a list below a text field, which takes the letters. */
export function resultListKeys<State>(
  move: MoveHandler<State>,
): KeyBinding<State, MoveKeyContext>[] {
  const up = moveKey(move, 'up', ['up', 'ctrl+p'], msg('Move up'));
  const down = moveKey(move, 'down', ['down', 'ctrl+n'], msg('Move down'));
  return [
    { ...down, footer: { rank: 2, label: msg('key::move') }, pairedWith: up },
    up,
    moveKey(move, 'page-down', ['pagedown'], msg('Page down')),
    moveKey(move, 'page-up', ['pageup'], msg('Page up')),
  ];
}

/** Creates a movement binding that is disabled when it can't move any further. */
function moveKey<State>(
  move: MoveHandler<State>,
  to: Movement,
  keys: readonly string[],
  description: string,
): KeyBinding<State, MoveKeyContext> {
  const isForward = to === 'bottom' || to.endsWith('down');
  return {
    keys,
    description,
    disabledReason: isForward ? ifAtEnd : ifAtTop,
    isMovement: true,
    press: (state, context) => move(state, context, to),
  };
}
