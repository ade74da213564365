import { cutAtWord, fillLine, headerLine, type Line, lineWidth, span } from '../../text/index.ts';
import {
  type AppState,
  activeScreen,
  factsOf,
  frontScreen,
  messageOf,
  modeOf,
} from './app-state.ts';
import { bodyTop, isTooSmall } from './components/layout.ts';
import { footerLine } from './input/key-help.ts';
import { getScreen } from './screens.ts';

/** A whole picture. It is what is drawn, and what the pointer points at. */
export interface Frame {
  readonly rows: number;
  /** Lines from the row `top` on; a later part covers an earlier one. */
  readonly parts: readonly { readonly top: number; readonly lines: readonly Line[] }[];
}

/** What all screens have in common: a header, the body, a line for messages, the keys that work now. */
export function drawFrame(state: AppState): Frame {
  const { world } = state;
  const { columns, rows } = world.size;
  const active = activeScreen(state);
  const body = getScreen(active).view.body(active, world);
  if (isTooSmall(world.size)) return { rows: body.length, parts: [{ top: 0, lines: body }] };
  const front = frontScreen(state);
  const [left, right] = getScreen(front).view.header(front, world);
  const edge = span(' ');
  const status = cutAtWord([edge, ...statusLine(state)], columns);
  const first = world.isTyping ? [span('Esc', 'key'), span(', then:  ', 'warning')] : [];
  const room = columns - 2 - lineWidth(first);
  const footer = [
    edge,
    ...first,
    ...footerLine(modeOf(state), factsOf(state), room, world.noShell),
  ];
  return {
    rows: rows - 1,
    parts: [
      { top: 0, lines: [headerLine([edge, ...left], [...right, edge], columns)] },
      { top: bodyTop, lines: body },
      { top: rows - 3, lines: [status, footer].map((text) => fillLine(text, columns)) },
    ],
  };
}

const typing = 'The editor has the keyboard. Press Esc to use the keys below.';

/** What was just said, or what the screen has to say. */
function statusLine(state: AppState): Line {
  const says = messageOf(state);
  if (says) return [span(says, 'warning')];
  const front = frontScreen(state);
  const own = getScreen(front).view.status?.(front, state.world) ?? [];
  const isTrouble = own.some(({ as }) => as?.includes('warning'));
  return state.world.isTyping && !isTrouble ? [span(typing, 'warning')] : own;
}
