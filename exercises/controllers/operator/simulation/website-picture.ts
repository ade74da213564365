import type { Stored, Website } from 'course/kit';
import { type Drawing, type Line, line, type Span, span } from '#simulation';
import { entryKey, getReadyCondition, type WebsiteCluster, websites } from '#small-cluster';
import { blog } from './user-choices.ts';

/** An indented title and its value, a heading, or a blank line. */
type Row = [title: string, value: Line] | [heading: Span] | [];

const missing = span('none', 'dim');

/** Draws the Website, its child objects and its entry in the directory of Websites. */
export function drawWebsite(cluster: WebsiteCluster, isRunning: boolean): Drawing {
  const site = cluster.find(websites, blog);
  const [page] = cluster.children('configmaps', blog);
  const [deployment] = cluster.children('deployments', blog);
  const [service] = cluster.children('services', blog);
  const pods = `${deployment?.status?.availableReplicas ?? 0} of ${deployment?.spec?.replicas} Pods`;
  const entry = cluster.directory()?.data?.[entryKey(blog)];
  const rows: Row[] = [
    buildRow('operator', isRunning ? span('running', 'good') : span('down', 'bad')),
    [],
    [span('namespace shop', 'strong')],
    ...buildSiteRows(site),
    buildRow('  ConfigMap', page ? truncate(page.metadata.name) : missing),
    buildRow(
      '  Deployment',
      deployment ? `${truncate(deployment.metadata.name)}, ${pods}` : missing,
    ),
    buildRow('  Service', service ? truncate(service.metadata.name) : missing),
    [],
    [span('namespace kube-public', 'strong')],
    buildRow(
      '  entry',
      entry ? truncate(entry) : missing,
      span(entry && !site ? '  left over' : '', 'bad'),
    ),
  ];
  return {
    picture: rows.map(toLine),
    panels: [{ kind: 'table', widths: [1, 3], rows: rows.map(toCells) }],
  };
}

/** A table has no indentation, so an arrow marks the Website's fields. */
function toCells(row: Row): Row {
  return row.length === 2 ? [row[0].replace(/^ {4}/, '↪ '), row[1]] : row;
}

function toLine(row: Row): Line {
  return row.length === 2 ? line(row[0].padEnd(17), ...row[1]) : row;
}

function buildSiteRows(site: Stored<Website> | undefined): Row[] {
  if (!site) return [buildRow('  Website', missing), [], []];
  const { generation, finalizers = [], deletionTimestamp } = site.metadata;
  const ready = getReadyCondition(site);
  const readyText = `${ready?.status}, for generation ${ready?.observedGeneration}`;
  const specText = `blog, replicas ${site.spec.replicas}, generation ${generation}`;
  return [
    buildRow('  Website', specText, span(deletionTimestamp ? '  being deleted' : '', 'warn')),
    buildRow('    finalizers', finalizers.length > 0 ? truncate(finalizers.join(', ')) : missing),
    buildRow(
      '    Ready',
      ready ? span(readyText, ready.status === 'True' ? 'good' : 'warn') : missing,
    ),
  ];
}

function buildRow(title: string, ...pieces: (string | Span)[]): Row {
  return [title, line(...pieces)];
}

/** Truncates a name, which can be any length because the learner's code chooses it. */
function truncate(text: string): string {
  return text.length > 40 ? `${text.slice(0, 37)}...` : text;
}
