import {
  Canvas,
  clipText,
  type Line,
  msg,
  type RaftMember,
  type RaftMessage,
  type RaftPanel,
  type Tone,
  t,
} from '#simulation';

/** The column positions in the table of nodes. */
const column = { id: 1, symbol: 3, role: 5, term: 16, vote: 22, quiet: 28, log: 36 } as const;
const cellWidth = 4;
/** Messages are laid out in this many rows, two per row. */
const messageRows = 6;
const linkWidth = 8;

const roles: Readonly<Record<RaftMember['role'], [symbol: string, name: string, tone: Tone]>> = {
  leader: ['★', msg('raft::leader'), 'accent'],
  candidate: ['?', msg('raft::candidate'), 'warn'],
  follower: ['·', msg('raft::follower'), 'plain'],
  stopped: ['✗', msg('raft::stopped'), 'bad'],
};

/** Draws the nodes with their logs aligned by index, and the messages in flight. */
export function drawRaftCluster({ members, messages, indexes }: RaftPanel): Line[] {
  const canvas = new Canvas();
  drawHeader(canvas, indexes);
  for (const [index, member] of members.entries()) {
    drawNode(canvas, member, index + 1);
    drawLog(canvas, member, index + 1, indexes[0] ?? 1);
  }
  const legend = t('quiet: ticks since the node last heard from a leader or voted');
  canvas.put(column.id, members.length + 1, legend, 'dim');
  drawMessages(canvas, messages, members.length + 2);
  return canvas.lines();
}

function drawHeader(canvas: Canvas, indexes: readonly number[]): void {
  canvas.put(column.id, 0, t('raft::node'), 'dim');
  canvas.put(column.term, 0, t('raft::term'), 'dim');
  canvas.put(column.vote, 0, t('raft::vote'), 'dim');
  canvas.put(column.quiet, 0, t('raft::quiet'), 'dim');
  if (indexes.length === 0) canvas.put(column.log, 0, t('raft::log'), 'dim');
  for (const [offset, index] of indexes.entries())
    canvas.put(column.log + offset * cellWidth, 0, String(index), 'dim');
}

function drawNode(
  canvas: Canvas,
  { id, role, term, vote, elapsed }: RaftMember,
  row: number,
): void {
  const isRunning = role !== 'stopped';
  const [symbol, name, tone] = roles[role];
  canvas.put(column.id, row, String(id), isRunning ? 'strong' : 'dim');
  canvas.put(column.symbol, row, symbol, tone);
  canvas.put(column.role, row, t(name), tone);
  canvas.put(column.term, row, String(term), isRunning ? 'plain' : 'dim');
  canvas.put(column.vote, row, vote > 0 ? String(vote) : '-', 'dim');
  canvas.put(column.quiet, row, String(elapsed ?? '-'), 'dim');
}

/** Draws a node's entries, with a bar after the last committed one. */
function drawLog(
  canvas: Canvas,
  { role, commit, log }: RaftMember,
  row: number,
  firstIndex: number,
): void {
  if (firstIndex > 1) canvas.put(column.log - 2, row, '…', 'dim');
  for (const { index, text } of log) {
    const x = column.log + (index - firstIndex) * cellWidth;
    canvas.put(x, row, text, role === 'stopped' ? 'dim' : index <= commit ? 'good' : 'warn');
    if (index === commit) canvas.put(x + 3, row, '│', 'strong');
  }
}

function drawMessages(canvas: Canvas, messages: readonly RaftMessage[], top: number): void {
  const capacity = messageRows * 2;
  const shown = messages.length > capacity ? messages.slice(0, capacity - 1) : messages;
  for (const [index, message] of shown.entries()) {
    const left = index % 2 === 0 ? 1 : 40;
    drawMessage(canvas, message, left, top + Math.floor(index / 2));
  }
  const count = messages.length - shown.length;
  if (count > 0)
    canvas.put(40, top + messageRows - 1, t('raft::and {count} more', { count }), 'dim');
}

/**
 * Draws a line from sender to receiver, with an arrow that shows how far the message has traveled.
 */
function drawMessage(
  canvas: Canvas,
  { from, to, isCut, progress, label }: RaftMessage,
  left: number,
  row: number,
): void {
  const arrowOffset = Math.min(linkWidth - 2, Math.max(0, Math.floor(progress * (linkWidth - 1))));
  canvas.put(left, row, String(from), 'strong');
  canvas.put(left + 2, row, '─'.repeat(linkWidth), 'dim');
  if (isCut) canvas.put(left + 2 + linkWidth - 1, row, '╳', 'bad');
  canvas.put(left + 2 + arrowOffset, row, '▶', 'accent');
  canvas.put(left + 3 + linkWidth, row, String(to), 'strong');
  canvas.put(left + 5 + linkWidth, row, clipText(label, 23), isCut ? 'dim' : 'plain');
}
