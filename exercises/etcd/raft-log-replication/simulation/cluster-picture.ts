import type { Cluster, Entry, Flight, Message } from 'course/kit';
import { Canvas, type Line, type Tone } from '#simulation';
import type { ElectionTimers } from './election-timers.ts';
import type { Peer, PeerView } from './peer.ts';

/** The column positions in the table of nodes. */
const column = { id: 1, symbol: 3, role: 5, term: 16, vote: 22, quiet: 28, log: 36 } as const;
const cellWidth = 4;
const entriesShown = Math.floor((76 - column.log) / cellWidth);
/** Messages are laid out in this many rows, two per row. */
const messageRows = 6;
const linkWidth = 8;

const roles: Readonly<Record<PeerView['role'], readonly [symbol: string, tone: Tone]>> = {
  leader: ['★', 'accent'],
  candidate: ['?', 'warn'],
  follower: ['·', 'plain'],
};

/** Draws the nodes with their logs aligned by index, and the messages in flight. */
export function drawRaftCluster(
  cluster: Cluster<Peer>,
  views: readonly PeerView[],
  timers: ElectionTimers,
): Line[] {
  const canvas = new Canvas();
  const maxLogLength = Math.max(...views.map(({ log }) => log.length));
  const firstIndex = Math.max(1, maxLogLength - entriesShown + 1);
  drawHeader(canvas, firstIndex, maxLogLength);
  for (const [index, view] of views.entries()) {
    drawNode(canvas, view, index + 1, firstIndex);
    const isWaiting = view.running && view.role !== 'leader';
    canvas.put(column.quiet, index + 1, isWaiting ? String(timers.elapsed(view.id)) : '-', 'dim');
  }
  drawMessages(canvas, cluster, views.length + 2);
  return canvas.lines();
}

function drawHeader(canvas: Canvas, firstIndex: number, maxLogLength: number): void {
  canvas.put(column.id, 0, 'node', 'dim');
  canvas.put(column.term, 0, 'term', 'dim');
  canvas.put(column.vote, 0, 'vote', 'dim');
  canvas.put(column.quiet, 0, 'quiet', 'dim');
  if (maxLogLength === 0) canvas.put(column.log, 0, 'log', 'dim');
  for (let index = firstIndex; index <= maxLogLength; index++)
    canvas.put(column.log + (index - firstIndex) * cellWidth, 0, String(index), 'dim');
}

function drawNode(canvas: Canvas, view: PeerView, row: number, firstIndex: number): void {
  const { id, running, role, term, vote } = view;
  const [symbol, tone] = running ? roles[role] : (['✗', 'bad'] as const);
  canvas.put(column.id, row, String(id), running ? 'strong' : 'dim');
  canvas.put(column.symbol, row, symbol, tone);
  canvas.put(column.role, row, running ? role : 'stopped', tone);
  canvas.put(column.term, row, String(term), running ? 'plain' : 'dim');
  canvas.put(column.vote, row, vote > 0 ? String(vote) : '-', 'dim');
  for (const entry of view.log) drawEntry(canvas, entry, view, row, firstIndex);
  if (firstIndex > 1) canvas.put(column.log - 2, row, '…', 'dim');
}

/**
 * Draws an entry as its term and value (`2c`), or `2·` for a new leader's empty entry. A bar
 * follows the last committed entry.
 */
function drawEntry(
  canvas: Canvas,
  { index, term, data }: Entry,
  { commit, running }: PeerView,
  row: number,
  firstIndex: number,
): void {
  if (index < firstIndex) return;
  const x = column.log + (index - firstIndex) * cellWidth;
  const tone = !running ? 'dim' : index <= commit ? 'good' : 'warn';
  canvas.put(x, row, `${term}${data || '·'}`.slice(0, 3), tone);
  if (index === commit) canvas.put(x + 3, row, '│', 'strong');
}

function drawMessages(canvas: Canvas, cluster: Cluster<Peer>, top: number): void {
  const { flights } = cluster.network;
  const capacity = messageRows * 2;
  const shown = flights.length > capacity ? flights.slice(0, capacity - 1) : flights;
  for (const [index, flight] of shown.entries()) {
    const left = index % 2 === 0 ? 1 : 40;
    drawMessage(canvas, flight, cluster, left, top + Math.floor(index / 2));
  }
  if (shown.length < flights.length)
    canvas.put(40, top + messageRows - 1, `and ${flights.length - shown.length} more`, 'dim');
}

/**
 * Draws a line from sender to receiver, with an arrow that shows how far the message has traveled.
 */
function drawMessage(
  canvas: Canvas,
  { message: { from, to }, message, sentAt, arrivesAt }: Flight,
  { network, trace }: Cluster<Peer>,
  left: number,
  row: number,
): void {
  const isCut = network.isCut(from, to);
  const progress = (trace.tick - sentAt) / Math.max(1, arrivesAt - sentAt);
  const arrowOffset = Math.min(linkWidth - 2, Math.max(0, Math.floor(progress * (linkWidth - 1))));
  canvas.put(left, row, String(from), 'strong');
  canvas.put(left + 2, row, '─'.repeat(linkWidth), 'dim');
  if (isCut) canvas.put(left + 2 + linkWidth - 2, row, '╳', 'bad');
  canvas.put(left + 2 + arrowOffset, row, '▶', 'accent');
  canvas.put(left + 3 + linkWidth, row, String(to), 'strong');
  canvas.put(
    left + 5 + linkWidth,
    row,
    `${abbreviateMessage(message)}`.slice(0, 23),
    isCut ? 'dim' : 'plain',
  );
}

function abbreviateMessage(message: Message): string {
  const term = `t${message.term}`;
  switch (message.type) {
    case 'MsgVote':
      return `vote for me? ${term}`;
    case 'MsgVoteResp':
      return `${message.reject ? 'no' : 'yes, my vote'} ${term}`;
    case 'MsgHeartbeat':
      return `heartbeat ${term}`;
    case 'MsgHeartbeatResp':
      return `I'm here ${term}`;
    case 'MsgApp':
      return `${formatEntries(message.entries)} ${term}`;
    case 'MsgAppResp':
      return message.reject ? `no: doesn't match ${term}` : `I have up to ${message.index} ${term}`;
  }
}

function formatEntries(list: readonly Entry[]): string {
  const [first] = list;
  const last = list.at(-1);
  if (!first || !last) return 'nothing new';
  return first === last ? `entry ${first.index}` : `entries ${first.index}-${last.index}`;
}
