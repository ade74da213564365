import { fitLine, headerLine, type Line, span, truncateAtWord } from '../../text/index.ts';
import {
  type AppState,
  activeScreen,
  frontScreen,
  getActiveMode,
  getKeyContext,
  getStatusMessage,
} from './app-state.ts';
import { bodyRows, isTooSmall } from './components/layout.ts';
import { footerLine } from './input/key-help.ts';
import { getScreen } from './screens.ts';

/**
 * Lays out what all screens share: a header, the body, a status line and a footer with the
 * available keys. The result has a line per row, and is also used for hit-testing mouse events.
 */
export function drawFrame(state: AppState): readonly Line[] {
  const { context } = state;
  const { columns } = context.size;
  const active = activeScreen(state);
  const body = getScreen(active).view.body(active, context);
  if (isTooSmall(context.size)) return body;
  const front = frontScreen(state);
  const [left, right] = getScreen(front).view.header(front, context);
  const margin = span(' ');
  const status = truncateAtWord([margin, ...renderStatusLine(state)], columns);
  const footer = [margin, ...footerLine(getActiveMode(state), getKeyContext(state), columns - 2)];
  return [
    headerLine([margin, ...left], [...right, margin], columns),
    ...Array.from({ length: bodyRows(context.size) }, (_, row) => body[row] ?? []),
    fitLine(status, columns),
    fitLine(footer, columns),
  ];
}

/** Returns the app's current message, or else the screen's own status. */
function renderStatusLine(state: AppState): Line {
  const message = getStatusMessage(state);
  if (message) return [span(message, 'warning')];
  const front = frontScreen(state);
  return getScreen(front).view.status?.(front, state.context) ?? [];
}
