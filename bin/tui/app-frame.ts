import { fitLine, headerLine, type Line, span, truncateAtWord } from '../../text/index.ts';
import {
  type AppState,
  activeScreen,
  frontScreen,
  getActiveMode,
  getKeyContext,
  getStatusMessage,
} from './app-state.ts';
import { bodyTop, isTooSmall } from './components/layout.ts';
import { footerLine } from './input/key-help.ts';
import { getScreen } from './screens.ts';

/** One complete frame of the UI, used both for drawing and for hit-testing mouse events. */
export interface Frame {
  readonly rows: number;
  /** Blocks of lines, each starting at row `top`. Later blocks cover earlier ones. */
  readonly parts: readonly { readonly top: number; readonly lines: readonly Line[] }[];
}

/**
 * Lays out what all screens share: a header, the body, a status line and a footer with the
 * available keys.
 */
export function drawFrame(state: AppState): Frame {
  const { context } = state;
  const { columns, rows } = context.size;
  const active = activeScreen(state);
  const body = getScreen(active).view.body(active, context);
  if (isTooSmall(context.size)) return { rows: body.length, parts: [{ top: 0, lines: body }] };
  const front = frontScreen(state);
  const [left, right] = getScreen(front).view.header(front, context);
  const margin = span(' ');
  const status = truncateAtWord([margin, ...renderStatusLine(state)], columns);
  const footer = [margin, ...footerLine(getActiveMode(state), getKeyContext(state), columns - 2)];
  return {
    rows: rows - 1,
    parts: [
      { top: 0, lines: [headerLine([margin, ...left], [...right, margin], columns)] },
      { top: bodyTop, lines: body },
      { top: rows - 3, lines: [status, footer].map((text) => fitLine(text, columns)) },
    ],
  };
}

/** Returns the app's current message, or else the screen's own status. */
function renderStatusLine(state: AppState): Line {
  const message = getStatusMessage(state);
  if (message) return [span(message, 'warning')];
  const front = frontScreen(state);
  return getScreen(front).view.status?.(front, state.context) ?? [];
}
