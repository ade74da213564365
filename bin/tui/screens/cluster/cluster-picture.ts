import { drawCluster, narrateCluster } from '../../../../exercises/simulation/index.ts';
import {
  fillBlock,
  fillLine,
  indentLines,
  inPane,
  type Line,
  lineWidth,
  markCode,
  meaning,
  pickable,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { pictureLines } from '../../../pictures/picture-lines.ts';
import { bodyRows } from '../../components/layout.ts';
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import type { ClusterView } from '../../ports.ts';
import type { ScreenContext } from '../../session/world.ts';
import type { ScreenView } from '../screen.ts';
import { clusterLayout, rightColumns } from './cluster-layout.ts';
import { type ClusterState, type Pane, selectedAt } from './cluster-state.ts';
import { livePicture, programs } from './live-picture.ts';
import { keysOf, rowsOf, selectedRow } from './pane-rows.ts';
import { commandLines, emptyPane, paneNote, paneTitle } from './pane-texts.ts';
import { words } from './wording.ts';

/** How the running cluster looks. */
export const clusterPicture: ScreenView<ClusterState> = {
  header: ({ view, standing, goal }) => [
    [
      span(`${goal?.throwaway ? 'temporary cluster' : 'my-cluster'} › `, 'muted'),
      span(words.standings[standing], 'title'),
    ],
    view && standing === 'live' ? summary(view) : [],
  ],
  status: ({ paused, standing }, context) => {
    if (standing !== 'live') return [];
    if (isStill(context)) return [span(words.still, 'muted')];
    return paused ? [span(words.paused, 'warning')] : [];
  },
  body: drawBody,
};

/** Does nothing move by itself, because a screen reader reads or the learner wants it so? */
export function isStill({ spoken, still }: Pick<ScreenContext, 'spoken' | 'still'>): boolean {
  return spoken || still;
}

/** How much of it is well. */
function summary({ nodes, members }: ClusterView): Line {
  const ready = nodes.filter((node) => node.ready).length;
  const running = members.filter((member) => member.runs).length;
  return [
    span(`${ready} of ${nodes.length} nodes ready`, ready < nodes.length ? 'warning' : 'muted'),
    span(', ', 'muted'),
    span(`etcd ${running} of ${members.length}`, running < members.length ? 'warning' : 'muted'),
  ];
}

function drawBody(state: ClusterState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  if (state.standing !== 'live') return drawWaiting(state, context);
  const layout = clusterLayout(context, state.pane);
  if (context.spoken) return speakPane(state, layout.rows[state.pane]!, context);
  const about = fillBlock(
    fitAbout(aboutLines(state, columns), layout.description),
    columns,
    layout.description,
  );
  const draw = (pane: Pane, width: number) => {
    const rows = layout.rows[pane];
    return rows ? inPane(drawPane(state, pane, width, rows, layout.sideBySide, context), pane) : [];
  };
  if (!layout.sideBySide && layout.picture > 0 && hasPods(state))
    return [
      ruleLine(words.titles.picture, paneNote(state, 'objects'), columns, false),
      ...fillBlock(
        indentLines(drawLive(state, columns - 2, layout.picture), ' '),
        columns,
        layout.picture,
      ),
      ...draw('log', columns),
      ...about,
    ];
  if (!layout.sideBySide)
    return [
      ...(['objects', 'machines', 'parts', 'log'] as const).flatMap((pane) => draw(pane, columns)),
      ...about,
    ];
  const left = columns - rightColumns - 1;
  const picture = panel({
    spoken: false,
    title: [span(words.titles.picture, 'strong')],
    lines: drawLive(state, left - panelBorder.columns, layout.picture),
    width: left,
    height: layout.picture + panelBorder.rows,
  });
  const [first, second] = [
    [...picture, ...draw('objects', left), ...draw('log', left)],
    [...draw('machines', rightColumns), ...draw('parts', rightColumns)],
  ];
  return [...joinHorizontally(first, fillBlock([], 1, first.length), second), ...about];
}

/** Without Pods, their pane says how to get some. Other resources are only listed. */
function hasPods(state: ClusterState): boolean {
  return state.resource === 'pods' && rowsOf(state, 'objects').length > 0;
}

/** Where rows are short, the nodes come first: the log tells the calls, too. */
function drawLive(state: ClusterState, columns: number, rows: number): Line[] {
  if (!state.view) return [];
  const whole = livePicture(state.view, state);
  const { nodes, waiting } = whole;
  const fits = programs.length + nodes.length + 2 <= rows;
  const shown = fits ? whole : { parts: [], nodes, waiting };
  return pictureLines({ picture: drawCluster(shown, { columns, rows }) });
}

/** Which Pods are on which node, for people who listen. */
function tellLive(state: ClusterState, columns: number): Line[] {
  if (!state.view || state.pane !== 'machines') return [];
  const { nodes, waiting } = livePicture(state.view, state);
  return narrateCluster({ parts: [], nodes, waiting }).flatMap((text) =>
    wrapLine([span(text)], columns),
  );
}

/** There is none yet. */
function drawWaiting({ standing, trouble }: ClusterState, { size, cd }: ScreenContext): Line[] {
  const width = Math.min(72, size.columns - 4);
  const says = standing === 'live' ? '' : words[standing];
  const lines = [
    ...wrapLine([span(says)], width),
    ...(standing === 'absent' ? [[], ...commandLines(words.up(cd()), width, 'strong')] : []),
    ...(trouble ? [[], ...wrapLine([span(trouble, 'fail')], width)] : []),
  ];
  return fillBlock([[], ...indentLines(lines, '  ')], size.columns, bodyRows(size));
}

/** What to watch for, else what is selected. */
function aboutLines(state: ClusterState, columns: number): Line[] {
  const text = state.note ?? selectedRow(state)?.about() ?? '';
  const spans = markCode(text);
  return indentLines(wrapLine(state.note ? meaning(spans, 'note') : spans, columns - 2), ' ');
}

/** With an empty line above. A long text takes this line, too, and a longer one ends with an ellipsis. */
function fitAbout(lines: readonly Line[], rows: number): readonly Line[] {
  if (lines.length < rows) return [[], ...lines];
  if (lines.length === rows) return lines;
  return [...lines.slice(0, rows - 1), [...lines[rows - 1]!, span('…')]];
}

/** One pane: with a border where all are seen, else below a line. */
function drawPane(
  state: ClusterState,
  pane: Pane,
  width: number,
  height: number,
  isBordered: boolean,
  context: ScreenContext,
): Line[] {
  const focused = state.pane === pane;
  const title = paneTitle(state, pane);
  const note = paneNote(state, pane);
  const inner = width - (isBordered ? panelBorder.columns : 2);
  const lines = paneLines(state, pane, inner, height, context);
  if (isBordered)
    return panel({
      spoken: false,
      title: [span(title, 'strong')],
      note: [span(note, 'muted')],
      lines,
      width,
      height: height + panelBorder.rows,
      focused,
    });
  return [
    ruleLine(title, note, width, focused),
    ...fillBlock(indentLines(lines, ' '), width, height),
  ];
}

/** The line above a pane that has no border. */
export function ruleLine(title: string, note: string, width: number, focused: boolean): Line {
  const look = focused ? 'focus' : 'border';
  const left = [span('─ ', look), span(`${title} `, focused ? 'strong' : 'muted')];
  const right = note ? [span(` ${note} `, 'muted'), span('─', look)] : [];
  const room = width - lineWidth(left) - lineWidth(right);
  return fillLine([...left, span('─'.repeat(Math.max(0, room)), look), ...right], width);
}

/** The rows around the selected one; the log shows its end. */
function paneLines(
  state: ClusterState,
  pane: Pane,
  columns: number,
  height: number,
  { cd }: ScreenContext,
): Line[] {
  const rows = rowsOf(state, pane);
  if (rows.length === 0) return emptyPane(state, pane, columns, cd);
  const at = selectedAt({ ...state, pane }, keysOf(rows));
  const top = Math.max(0, Math.min(at - Math.floor(height / 2), rows.length - height));
  return rows.slice(top, top + height).map((row, index) => {
    const isSelected = state.pane === pane && top + index === at;
    const line = [span(isSelected ? '▸ ' : '  ', 'accent'), ...row.draw(columns - 2)];
    return pickable(
      isSelected ? meaning(fillLine(line, columns), 'selected') : line,
      'row',
      row.key,
    );
  });
}

/** For people who listen: the pane that has the keys, and the words about what is selected. */
function speakPane(state: ClusterState, height: number, context: ScreenContext): Line[] {
  const { pane } = state;
  const { columns } = context.size;
  return [
    [span(paneTitle(state, pane)), span(`  ${paneNote(state, pane)}`)],
    ...paneLines(state, pane, columns - 2, height, context),
    ...aboutLines(state, columns),
    ...tellLive(state, columns),
  ];
}
