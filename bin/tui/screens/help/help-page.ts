import { fillLine, indentLines, type Line, span, wrapLine } from '../../../../text/index.ts';
import { bodyRows } from '../../components/layout.ts';
import { panelBorder } from '../../components/panel.ts';
import { signs } from '../../components/signs.ts';
import { howToSelect } from '../../input/gesture.ts';
import type { Key, KeyTable } from '../../input/key.ts';
import { blockReason, keysLabel } from '../../input/key-help.ts';
import { screenOf } from '../../screens.ts';
import type { World } from '../../session/world.ts';
import { type Page, pageOf } from '../../text/page.ts';
import { rememberLast } from '../../text/remember-last.ts';
import type { ScreenState } from '../screen-state.ts';

type AnyKey = Key<ScreenState, object>;

const keyColumn = 22;

const mouseRows = [
  ['Click', 'Select a tab, row, answer or term, or a key in the footer'],
  ['Wheel', 'Scroll the pane under the pointer'],
  ['Drag', howToSelect],
] as const;

/** The keys of the screen below: what works now, what does not and why, how to move; then all signs. */
export const helpPage = rememberLast((below: ScreenState, world: World): Page => {
  const screen = screenOf(below);
  const { title, keys }: KeyTable<ScreenState, object> = screen.modes[screen.mode(below)]!;
  const facts = screen.facts(below, world);
  const width = world.size.columns - panelBorder.columns;
  const isBlocked = (key: AnyKey) => blockReason(key, facts) !== null;
  const elsewhere = keys.filter((key) => key.needsShell && world.noShell);
  const others = keys.filter((key) => !isMove(key) && !elsewhere.includes(key));
  const draw = (key: AnyKey) => keyLines(key, width);
  const blocks = [
    block(title, others.filter((key) => !isBlocked(key)).flatMap(draw)),
    block(
      'Currently unavailable',
      others.filter(isBlocked).flatMap((key) => keyLines(key, width, blockReason(key, facts)!)),
    ),
    block('Only in the installed course', elsewhere.flatMap(draw)),
    block('Navigation', keys.filter(isMove).flatMap(draw)),
    block(
      'Mouse',
      world.mouse ? mouseRows.flatMap(([name, does]) => row(span(name, 'key'), does, width)) : [],
    ),
    block(
      'Symbols',
      signs.flatMap(({ sign, look, says }) => row(span(sign, look), says, width)),
    ),
    wrapLine(
      [span('Each screen has its own keys. Press ? on any screen to see them.', 'muted')],
      width,
    ),
  ];
  return pageOf(
    blocks.filter((lines) => lines.length > 0),
    bodyRows(world.size) - panelBorder.rows,
  );
});

/** Learners find these keys by themselves, so they do not come first. */
function isMove({ isObvious }: AnyKey): boolean {
  return isObvious === true;
}

function block(title: string, lines: readonly Line[]): Line[] {
  return lines.length > 0 ? [[span(title, 'heading')], ...lines] : [];
}

function keyLines(key: AnyKey, width: number, reason?: string): Line[] {
  return row(span(keysLabel(key), 'key'), reason ? `${key.does}. ${reason}` : key.does, width);
}

/** What stands on the left, and what it means; a long text goes on below. */
function row(mark: Line[number], text: string, width: number): Line[] {
  const left = fillLine([span('  '), mark], keyColumn);
  return indentLines(wrapLine([span(text)], width - keyColumn), left);
}
