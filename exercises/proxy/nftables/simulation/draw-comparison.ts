import { banner, type Drawing, type Line, line, type Span, showPanels, span, t } from '#simulation';
import { formatLines, formatRules, formatServices } from './format-counts.ts';
import { modes, type Path } from './proxy.ts';
import type { SampleCluster } from './sample-cluster.ts';

const maxChainName = 24;
/** A path can have 8 chains, but the picture only has room for this many. */
const maxChains = 6;
/** Counts above this stand out. */
const largeCount = 1000;

/**
 * Draws a table of the measurements, and below it, the latest packet's path in each mode. `caption`
 * is the message that describes that packet.
 */
export function drawComparison(
  clusters: readonly SampleCluster[],
  latest: SampleCluster | undefined,
  caption: string,
): Drawing {
  const header = [t('scale::Cost'), ...clusters.map(({ services }) => formatServices(services))];
  const rows = listMeasurements(clusters);
  const packet = latest
    ? t(caption, { services: formatServices(latest.services) })
    : t('scale::none yet');
  const cards = modes.map((name) => ({
    name,
    facts: latest?.paths ? describePath(latest.paths[name]) : [],
  }));
  return showPanels(
    [{ kind: 'table', widths: [1, 1, 1], columns: [0, 22, 38], header, rows }],
    [banner(t('Latest packet'), packet), { kind: 'cards', columns: [0, 38], cards }],
  );
}

function drawVerdict({ verdict, endpoint = '' }: Path): Span {
  if (verdict === 'dnat') return span(t('scale::sent to {endpoint}', { endpoint }), 'good');
  if (verdict === 'untouched') return span(t('scale::left unchanged'), 'good');
  return span(verdict === 'reject' ? t('scale::rejected') : t('scale::dropped'), 'bad');
}

function listMeasurements(clusters: readonly SampleCluster[]): Line[] {
  return [
    ...modes.map((mode) =>
      line(
        t('{mode} packet', { mode }),
        ...clusters.map(({ paths }) => drawCount(paths?.[mode].chains.length, formatRules)),
      ),
    ),
    ...modes.map((mode) =>
      line(
        t('{mode} update', { mode }),
        ...clusters.map(({ updateLines }) => drawCount(updateLines?.[mode], formatLines)),
      ),
    ),
  ];
}

function drawCount(count: number | undefined, format: (count: number) => string): Span {
  if (count === undefined) return span('?', 'dim');
  return span(format(count), count > largeCount ? 'warn' : 'plain');
}

/** Lists each chain on a path with the number of rules checked there, then the verdict. */
function describePath(path: Path): Span[] {
  const chains = [...new Set(path.chains)].map((chain) => {
    const { text, tone } = drawCount(
      path.chains.filter((each) => each === chain).length,
      formatRules,
    );
    const name = chain.length > maxChainName ? `${chain.slice(0, maxChainName - 1)}…` : chain;
    return span(t('scale::{chain}: {rules}', { chain: name, rules: text }), tone);
  });
  const visible =
    chains.length > maxChains ? [...chains.slice(0, maxChains - 1), span('…')] : chains;
  return [...visible, drawVerdict(path)];
}
