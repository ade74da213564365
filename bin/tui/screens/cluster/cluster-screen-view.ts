import { drawCluster, narrateCluster } from '../../../../exercises/simulation/index.ts';
import {
  fitBlock,
  fitLine,
  indentLines,
  inPane,
  type Line,
  lineWidth,
  markCode,
  pickable,
  span,
  withStyle,
  wrapLine,
} from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { renderPicture } from '../../../pictures/render-picture.ts';
import { bodyRows } from '../../components/layout.ts';
import { listRow, topToCenter } from '../../components/list.ts';
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import type { ClusterView } from '../../ports.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { ScreenView } from '../screen.ts';
import { clusterLayout, rightColumns } from './cluster-layout.ts';
import { type ClusterState, getSelectedIndex, type Pane } from './cluster-state.ts';
import { getPaneRows, getRowKeys, selectedRow } from './pane-rows.ts';
import { commandLines, emptyPane, paneFilterNote, paneTitle } from './pane-texts.ts';
import { pictureRowNames, toClusterPicture } from './to-cluster-picture.ts';
import { disruptionQuestion, messages } from './wording.ts';

/**
 * Renders the live cluster screen: a picture of the cluster, four panes, and a description of the
 * selected row. The panes list API objects, machines (nodes and etcd members), parts (which code
 * each exercise contributes) and the activity log. They form two columns in a wide terminal and are
 * stacked in a narrow one. A screen reader gets only the focused pane.
 */
export const clusterScreenView: ScreenView<ClusterState> = {
  header: ({ view, status, goal }) => [
    [
      span(`${goal?.throwaway ? t('temporary cluster') : 'my-cluster'} › `, 'muted'),
      span(t(messages.statuses[status]), 'title'),
    ],
    view && status === 'live' ? healthSummary(view) : [],
  ],
  status: ({ paused, status, confirming }, context) => {
    if (status !== 'live') return [];
    if (confirming) return [span(disruptionQuestion(confirming.action)!, 'warning')];
    if (context.reducedMotion) return [span(t(messages.manualRefresh), 'muted')];
    return paused ? [span(t(messages.paused), 'warning')] : [];
  },
  body: drawBody,
};

/** Summarizes how many nodes and etcd members are healthy. */
function healthSummary({ nodes, members }: ClusterView): Line {
  const ready = nodes.filter((node) => node.ready).length;
  const running = members.filter((member) => member.runs).length;
  return [
    span(
      t('{ready} of {total} nodes ready', { ready, total: nodes.length }),
      ready < nodes.length ? 'warning' : 'muted',
    ),
    span(', ', 'muted'),
    span(
      t('etcd {running} of {total}', { running, total: members.length }),
      running < members.length ? 'warning' : 'muted',
    ),
  ];
}

function drawBody(state: ClusterState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  if (state.status !== 'live') return drawPlaceholder(state, context);
  const layout = clusterLayout(context, state.pane);
  if (context.screenReader)
    return drawPaneForScreenReader(state, layout.rows[state.pane]!, context);
  const description = fitBlock(
    fitDescription(descriptionLines(state, columns), layout.description),
    columns,
    layout.description,
  );
  const draw = (pane: Pane, width: number) => {
    const rows = layout.rows[pane];
    return rows ? inPane(drawPane(state, pane, width, rows, layout.sideBySide, context), pane) : [];
  };
  if (!layout.sideBySide && layout.picture > 0 && hasPods(state))
    return [
      ruleLine(t(messages.titles.picture), paneFilterNote(state, 'objects'), columns, false),
      ...fitBlock(
        indentLines(drawClusterPicture(state, columns - 2, layout.picture), ' '),
        columns,
        layout.picture,
      ),
      ...draw('log', columns),
      ...description,
    ];
  if (!layout.sideBySide)
    return [
      ...(['objects', 'machines', 'parts', 'log'] as const).flatMap((pane) => draw(pane, columns)),
      ...description,
    ];
  const leftWidth = columns - rightColumns - 1;
  const picture = panel({
    screenReader: false,
    title: [span(t(messages.titles.picture), 'strong')],
    lines: drawClusterPicture(state, leftWidth - panelBorder.columns, layout.picture),
    width: leftWidth,
    height: layout.picture + panelBorder.rows,
  });
  const leftColumn = [...picture, ...draw('objects', leftWidth), ...draw('log', leftWidth)];
  const rightColumn = [...draw('machines', rightColumns), ...draw('parts', rightColumns)];
  return [
    ...joinHorizontally(leftColumn, fitBlock([], 1, leftColumn.length), rightColumn),
    ...description,
  ];
}

/**
 * Returns whether there are Pods to draw. If there are none, the objects pane explains how to
 * create some. Other resources are only listed.
 */
function hasPods(state: ClusterState): boolean {
  return state.resource === 'pods' && getPaneRows(state, 'objects').length > 0;
}

/**
 * Draws the cluster picture. If space is short, only the nodes are kept, since the log shows the
 * requests anyway.
 */
function drawClusterPicture(state: ClusterState, columns: number, rows: number): Line[] {
  if (!state.view) return [];
  const fullPicture = toClusterPicture(state.view, state);
  const { nodes, waiting } = fullPicture;
  const fits = pictureRowNames.length + nodes.length + 2 <= rows;
  const shown = fits ? fullPicture : { parts: [], nodes, waiting };
  return renderPicture({ picture: drawCluster(shown, { columns, rows }) });
}

/** Describes which Pods are on which node, for screen readers. */
function narratePodPlacement(state: ClusterState, columns: number): Line[] {
  if (!state.view || state.pane !== 'machines') return [];
  const { nodes, waiting } = toClusterPicture(state.view, state);
  return narrateCluster({ parts: [], nodes, waiting }).flatMap((text) =>
    wrapLine([span(text)], columns),
  );
}

/** Renders the placeholder that is shown until a cluster is connected. */
function drawPlaceholder({ status, error }: ClusterState, { size, cd }: ScreenContext): Line[] {
  const width = Math.min(72, size.columns - 4);
  const message = status === 'live' ? '' : t(messages[status]);
  const lines = [
    ...wrapLine([span(message)], width),
    ...(status === 'absent'
      ? [[], ...commandLines(messages.startCommand(cd()), width, 'strong')]
      : []),
    ...(error ? [[], ...wrapLine([span(error, 'fail')], width)] : []),
  ];
  return fitBlock([[], ...indentLines(lines, '  ')], size.columns, bodyRows(size));
}

/** Renders the note about the last machine action, or else the selected row's description. */
function descriptionLines(state: ClusterState, columns: number): Line[] {
  const text = state.note ?? selectedRow(state)?.describe() ?? '';
  const spans = markCode(text);
  return indentLines(wrapLine(state.note ? withStyle(spans, 'note') : spans, columns - 2), ' ');
}

/**
 * Fits the description into `rows`. It gets a blank line above it if there is space, and an
 * ellipsis if it's too long.
 */
function fitDescription(lines: readonly Line[], rows: number): readonly Line[] {
  if (lines.length < rows) return [[], ...lines];
  if (lines.length === rows) return lines;
  return [...lines.slice(0, rows - 1), [...lines[rows - 1]!, span('…')]];
}

/** Renders one pane, either with a border (side-by-side layout) or below a horizontal rule. */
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
  const note = paneFilterNote(state, pane);
  const innerWidth = width - (isBordered ? panelBorder.columns : 2);
  const lines = paneLines(state, pane, innerWidth, height, context);
  if (isBordered)
    return panel({
      screenReader: false,
      title: [span(title, 'strong')],
      note: [span(note, 'muted')],
      lines,
      width,
      height: height + panelBorder.rows,
      focused,
    });
  return [
    ruleLine(title, note, width, focused),
    ...fitBlock(indentLines(lines, ' '), width, height),
  ];
}

/** Renders the titled rule above a pane that has no border. */
export function ruleLine(title: string, note: string, width: number, focused: boolean): Line {
  const style = focused ? 'focus' : 'border';
  const left = [span('─ ', style), span(`${title} `, focused ? 'strong' : 'muted')];
  const right = note ? [span(` ${note} `, 'muted'), span('─', style)] : [];
  const fillWidth = width - lineWidth(left) - lineWidth(right);
  return fitLine([...left, span('─'.repeat(Math.max(0, fillWidth)), style), ...right], width);
}

/** Renders the rows around the selection. By default, the log shows its last rows. */
function paneLines(
  state: ClusterState,
  pane: Pane,
  columns: number,
  height: number,
  { cd }: ScreenContext,
): Line[] {
  const rows = getPaneRows(state, pane);
  if (rows.length === 0) return emptyPane(state, pane, columns, cd);
  const selectedIndex = getSelectedIndex({ ...state, pane }, getRowKeys(rows));
  const top = topToCenter(selectedIndex, { length: rows.length, height });
  return rows.slice(top, top + height).map((row, index) => {
    const isSelected = state.pane === pane && top + index === selectedIndex;
    return pickable(listRow(row.draw(columns - 2), isSelected, columns), 'row', row.key);
  });
}

/** Renders the focused pane and the selected row's description for screen readers. */
function drawPaneForScreenReader(
  state: ClusterState,
  height: number,
  context: ScreenContext,
): Line[] {
  const { pane } = state;
  const { columns } = context.size;
  return [
    [span(paneTitle(state, pane)), span(`  ${paneFilterNote(state, pane)}`)],
    ...paneLines(state, pane, columns - 2, height, context),
    ...descriptionLines(state, columns),
    ...narratePodPlacement(state, columns),
  ];
}
