import { banner, type Drawing, type Line, line, padSpan, type Span, span } from '#simulation';
import { modes, type Path } from './proxy.ts';
import type { SampleCluster } from './sample-cluster.ts';

const tableWidths = [22, 16, 16];
const pathWidths = [38, 38];
const maxChainName = 24;
/** A path can have 8 chains, but the picture only has room for this many. */
const maxChains = 6;
/** Counts above this stand out. */
const largeCount = 1000;

/** Draws a table of the measurements, and below it, the latest packet's path in each mode. */
export function drawComparison(
  clusters: readonly SampleCluster[],
  latest: SampleCluster | undefined,
  target: string,
): Drawing {
  const header = ['Cost', ...clusters.map(({ services }) => formatCount(services, 'Service'))];
  const rows = listMeasurements(clusters);
  const packet = latest
    ? `to ${target}, with ${formatCount(latest.services, 'Service')}`
    : 'none yet';
  const cards = modes.map((name) => ({
    name,
    facts: latest?.paths ? describePath(latest.paths[name]) : [],
  }));
  const pathRows = transpose(cards.map(({ name, facts }) => [span(name, 'accent'), ...facts]));
  return {
    picture: [
      ...padRows([header.map((text) => span(text, 'strong')), ...rows], tableWidths),
      [],
      line(span('Latest packet: ', 'strong'), packet),
      ...padRows(pathRows, pathWidths),
    ],
    panels: [
      { kind: 'table', widths: [1, 1, 1], header, rows },
      banner('Latest packet', packet),
      { kind: 'cards', cards },
    ],
  };
}

/** Like `pluralize`, with a thousands separator. */
export function formatCount(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}

export function describeVerdict({ verdict, endpoint }: Path): Span {
  if (verdict === 'dnat') return span(`sent to ${endpoint}`, 'good');
  if (verdict === 'untouched') return span('left unchanged', 'good');
  return span(verdict === 'reject' ? 'rejected' : 'dropped', 'bad');
}

function listMeasurements(clusters: readonly SampleCluster[]): Line[] {
  return [
    ...modes.map((mode) =>
      line(
        `${mode} packet`,
        ...clusters.map(({ paths }) => drawCount(paths?.[mode].chains.length, 'rule')),
      ),
    ),
    ...modes.map((mode) =>
      line(
        `${mode} update`,
        ...clusters.map(({ updateLines }) => drawCount(updateLines?.[mode], 'line')),
      ),
    ),
  ];
}

function drawCount(count: number | undefined, noun: string): Span {
  if (count === undefined) return span('?', 'dim');
  return span(formatCount(count, noun), count > largeCount ? 'warn' : 'plain');
}

/** Lists each chain on a path with the number of rules checked there, then the verdict. */
function describePath(path: Path): Span[] {
  const chains = [...new Set(path.chains)].map((chain) => {
    const { text, tone } = drawCount(path.chains.filter((each) => each === chain).length, 'rule');
    const name = chain.length > maxChainName ? `${chain.slice(0, maxChainName - 1)}…` : chain;
    return span(`${name}: ${text}`, tone);
  });
  const visible =
    chains.length > maxChains ? [...chains.slice(0, maxChains - 1), span('…')] : chains;
  return [...visible, describeVerdict(path)];
}

function transpose(columns: readonly Line[]): Line[] {
  const length = Math.max(...columns.map((column) => column.length));
  return Array.from({ length }, (_, row) => columns.map((column) => column[row] ?? span('')));
}

function padRows(rows: readonly Line[], widths: readonly number[]): Line[] {
  return rows.map((cells) => cells.map((cell, i) => padSpan(cell, widths[i]!)));
}
