import { fillLine, indentLines, type Line, span, wrapLine } from '../../../../text/index.ts';
import { bodyRows } from '../../components/layout.ts';
import { panelBorder } from '../../components/panel.ts';
import { allSymbols } from '../../components/symbols.ts';
import { textSelectionHint } from '../../input/gesture.ts';
import type { KeyBinding, Keymap } from '../../input/key-binding.ts';
import { getDisabledReason, keysLabel } from '../../input/key-help.ts';
import { getScreen } from '../../screens.ts';
import type { ScreenContext } from '../../session/world.ts';
import { type Page, pageOf } from '../../text/page.ts';
import { rememberLast } from '../../text/remember-last.ts';
import type { ScreenState } from '../screen-state.ts';

type AnyKey = KeyBinding<ScreenState, object>;

const keyColumn = 22;

const mouseRows = [
  ['Click', 'Select a tab, row, answer or term, or a key in the footer'],
  ['Wheel', 'Scroll the pane under the pointer'],
  ['Drag', textSelectionHint],
] as const;

/** The keys of the screen below: what works now, what does not and why, how to move; then all signs. */
export const helpPage = rememberLast((below: ScreenState, context: ScreenContext): Page => {
  const screen = getScreen(below);
  const { title, keys }: Keymap<ScreenState, object> = screen.modes[screen.mode(below)]!;
  const facts = screen.keyContext(below, context);
  const width = context.size.columns - panelBorder.columns;
  const isBlocked = (key: AnyKey) => getDisabledReason(key, facts) !== null;
  const elsewhere = keys.filter((key) => key.needsShell && context.noShell);
  const others = keys.filter((key) => !isMove(key) && !elsewhere.includes(key));
  const draw = (key: AnyKey) => keyLines(key, width);
  const blocks = [
    block(title, others.filter((key) => !isBlocked(key)).flatMap(draw)),
    block(
      'Currently unavailable',
      others
        .filter(isBlocked)
        .flatMap((key) => keyLines(key, width, getDisabledReason(key, facts)!)),
    ),
    block('Only in the installed course', elsewhere.flatMap(draw)),
    block('Navigation', keys.filter(isMove).flatMap(draw)),
    block(
      'Mouse',
      context.mouse ? mouseRows.flatMap(([name, does]) => row(span(name, 'key'), does, width)) : [],
    ),
    block(
      'Symbols',
      allSymbols.flatMap(({ symbol, style, description }) =>
        row(span(symbol, style), description, width),
      ),
    ),
    wrapLine(
      [span('Each screen has its own keys. Press ? on any screen to see them.', 'muted')],
      width,
    ),
  ];
  return pageOf(
    blocks.filter((lines) => lines.length > 0),
    bodyRows(context.size) - panelBorder.rows,
  );
});

/** Learners find these keys by themselves, so they do not come first. */
function isMove({ isMovement }: AnyKey): boolean {
  return isMovement === true;
}

function block(title: string, lines: readonly Line[]): Line[] {
  return lines.length > 0 ? [[span(title, 'heading')], ...lines] : [];
}

function keyLines(key: AnyKey, width: number, reason?: string): Line[] {
  return row(
    span(keysLabel(key), 'key'),
    reason ? `${key.description}. ${reason}` : key.description,
    width,
  );
}

/** What stands on the left, and what it means; a long text goes on below. */
function row(mark: Line[number], text: string, width: number): Line[] {
  const left = fillLine([span('  '), mark], keyColumn);
  return indentLines(wrapLine([span(text)], width - keyColumn), left);
}
