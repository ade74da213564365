import type { Condition, Stored, Website } from 'course/kit';
import { type Drawing, type Line, line, type Span, showPanels, span, t } from '#simulation';
import { entryKey, getReadyCondition, type WebsiteCluster, websites } from '#small-cluster';
import { blog } from './user-choices.ts';

/** An indented title and its value, a heading, or a blank line. */
type Row = [title: string, value: Line] | [heading: Span] | [];

const missing = (): Span => span(t('object::none'), 'dim');

/** Draws the Website, its child objects and its entry in the directory of Websites. */
export function drawWebsite(cluster: WebsiteCluster, isRunning: boolean): Drawing {
  const site = cluster.find(websites, blog);
  const [page] = cluster.children('configmaps', blog);
  const [deployment] = cluster.children('deployments', blog);
  const [service] = cluster.children('services', blog);
  const pods = {
    available: deployment?.status?.availableReplicas ?? 0,
    desired: deployment?.spec?.replicas ?? 0,
  };
  const entry = cluster.directory()?.data?.[entryKey(blog)];
  const rows: Row[] = [
    buildRow(
      t('operator::operator'),
      isRunning ? span(t('operator::running'), 'good') : span(t('operator::down'), 'bad'),
    ),
    [],
    [span(t('operator::namespace {name}', { name: 'shop' }), 'strong')],
    ...buildSiteRows(site),
    buildRow('  ConfigMap', page ? truncate(page.metadata.name) : missing()),
    buildRow(
      '  Deployment',
      deployment
        ? t('{name}, {available} of {desired} Pods', {
            name: truncate(deployment.metadata.name),
            ...pods,
          })
        : missing(),
    ),
    buildRow('  Service', service ? truncate(service.metadata.name) : missing()),
    [],
    [span(t('operator::namespace {name}', { name: 'kube-public' }), 'strong')],
    buildRow(
      `  ${t('operator::entry')}`,
      entry ? truncate(entry) : missing(),
      span(entry && !site ? t('operator::left over') : '', 'bad'),
    ),
  ];
  return showPanels([{ kind: 'table', widths: [1, 3], columns: [0, 17], gap: 2, rows }]);
}

function buildSiteRows(site: Stored<Website> | undefined): Row[] {
  if (!site) return [buildRow('  Website', missing()), [], []];
  const { generation, finalizers = [], deletionTimestamp } = site.metadata;
  const ready = getReadyCondition(site);
  const specText = t('blog, replicas {replicas}, generation {generation}', {
    replicas: site.spec.replicas,
    generation: String(generation),
  });
  return [
    buildRow(
      '  Website',
      specText,
      span(deletionTimestamp ? t('object::being deleted') : '', 'warn'),
    ),
    buildRow('  ↪ finalizers', finalizers.length > 0 ? truncate(finalizers.join(', ')) : missing()),
    buildRow('  ↪ Ready', ready ? drawReady(ready) : missing()),
  ];
}

function drawReady({ status, observedGeneration }: Condition): Span {
  const text = t('{status}, for generation {generation}', {
    status,
    generation: String(observedGeneration),
  });
  return span(text, status === 'True' ? 'good' : 'warn');
}

function buildRow(title: string, ...pieces: (string | Span)[]): Row {
  return [title, line(...pieces)];
}

/** Truncates a name, which can be any length because the learner's code chooses it. */
function truncate(text: string): string {
  return text.length > 40 ? `${text.slice(0, 37)}...` : text;
}
