import { memoizeLast } from '../../../../presenter/index.ts';
import {
  fitLine,
  indentLines,
  type Line,
  plainText,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { msg, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import { panelBorder } from '../../components/panel.ts';
import { allSymbols } from '../../components/symbols.ts';
import { textSelectionHint } from '../../input/gesture.ts';
import type { KeyBinding, Keymap } from '../../input/key-binding.ts';
import { getDisabledReason, keysLabel } from '../../input/key-help.ts';
import { getScreen } from '../../screens.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page } from '../../text/page.ts';
import type { ScreenState } from '../screen-state.ts';

type AnyBinding = KeyBinding<ScreenState, object>;

const keyColumnWidth = 22;

const mouseRows = [
  [msg('Click'), msg('Select a tab, row, answer or term, or a key in the footer')],
  [msg('Wheel'), msg('Scroll the pane under the pointer')],
  [msg('Drag'), textSelectionHint],
] as const;

/**
 * Lays out the help for a screen: its enabled keys, its disabled keys, its movement keys, and then
 * the symbols that it shows.
 */
export const helpPage = memoizeLast((state: ScreenState, context: ScreenContext): Page => {
  const screen = getScreen(state);
  const { title, keys }: Keymap<ScreenState, object> = screen.modes[screen.mode(state)]!;
  const keyContext = screen.keyContext(state, context);
  const width = context.size.columns - panelBorder.columns;
  const isDisabled = (key: AnyBinding) => getDisabledReason(key, keyContext) !== null;
  // Learners discover movement keys on their own, so they're listed last.
  const others = keys.filter((key) => !key.isMovement);
  const draw = (key: AnyBinding) => row(span(keysLabel(key), 'key'), t(key.description), width);
  const drawn = screen.view.body(state, context).map(plainText).join('');
  const blocks = [
    section(t(title), others.filter((key) => !isDisabled(key)).flatMap(draw)),
    section(
      t('Currently unavailable (each says why when you use it)'),
      others.filter(isDisabled).flatMap(draw),
    ),
    section(t('Navigation'), keys.filter((key) => key.isMovement).flatMap(draw)),
    section(
      t('Mouse'),
      context.mouse
        ? mouseRows.flatMap(([name, description]) =>
            row(span(t(name), 'key'), t(description), width),
          )
        : [],
    ),
    section(
      t('Symbols'),
      allSymbols
        .filter(({ symbol }) => drawn.includes(symbol))
        .flatMap(({ symbol, style, description }) =>
          row(span(symbol, style), t(description), width),
        ),
    ),
    wrapLine(
      [span(t('Each screen has its own keys. Press ? on any screen to see them.'), 'muted')],
      width,
    ),
  ];
  return createPage(
    blocks.filter((lines) => lines.length > 0),
    bodyRows(context.size) - panelBorder.rows,
  );
});

function section(title: string, lines: readonly Line[]): Line[] {
  return lines.length > 0 ? [[span(title, 'heading')], ...lines] : [];
}

/** Renders a key or symbol, with its description wrapped in a second column. */
function row(label: Line[number], text: string, width: number): Line[] {
  const left = fitLine([span('  '), label], keyColumnWidth);
  return indentLines(wrapLine([span(text)], width - keyColumnWidth), left);
}
