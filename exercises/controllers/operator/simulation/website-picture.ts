import type { Stored, Website } from 'course/kit';
import { type Line, line, type Span, span } from '#simulation';
import { entryKey, getReadyCondition, type WebsiteCluster, websites } from '#small-cluster';
import { blog } from './user-choices.ts';

const missing = span('none', 'dim');

/** Draws the Website, its child objects and its entry in the directory of Websites. */
export function drawWebsite(cluster: WebsiteCluster, isRunning: boolean): Line[] {
  const site = cluster.find(websites, blog);
  const [page] = cluster.children('configmaps', blog);
  const [deployment] = cluster.children('deployments', blog);
  const [service] = cluster.children('services', blog);
  const pods = `${deployment?.status?.availableReplicas ?? 0} of ${deployment?.spec?.replicas} Pods`;
  const entry = cluster.directory()?.data?.[entryKey(blog)];
  return [
    drawRow('operator', isRunning ? span('running', 'good') : span('down', 'bad')),
    line(),
    line(span('namespace shop', 'strong')),
    ...drawSite(site),
    drawRow('  ConfigMap', page ? truncate(page.metadata.name) : missing),
    drawRow(
      '  Deployment',
      deployment ? `${truncate(deployment.metadata.name)}, ${pods}` : missing,
    ),
    drawRow('  Service', service ? truncate(service.metadata.name) : missing),
    line(),
    line(span('namespace kube-public', 'strong')),
    drawRow(
      '  entry',
      entry ? truncate(entry) : missing,
      span(entry && !site ? '  left over' : '', 'bad'),
    ),
  ];
}

function drawSite(site: Stored<Website> | undefined): Line[] {
  if (!site) return [drawRow('  Website', missing), line(), line()];
  const { generation, finalizers = [], deletionTimestamp } = site.metadata;
  const ready = getReadyCondition(site);
  const readyText = `${ready?.status}, for generation ${ready?.observedGeneration}`;
  const specText = `blog, replicas ${site.spec.replicas}, generation ${generation}`;
  return [
    drawRow('  Website', specText, span(deletionTimestamp ? '  being deleted' : '', 'warn')),
    drawRow('    finalizers', finalizers.length > 0 ? truncate(finalizers.join(', ')) : missing),
    drawRow(
      '    Ready',
      ready ? span(readyText, ready.status === 'True' ? 'good' : 'warn') : missing,
    ),
  ];
}

function drawRow(title: string, ...pieces: (string | Span)[]): Line {
  return line(title.padEnd(17), ...pieces);
}

/** Truncates a name, which can be any length because the learner's code chooses it. */
function truncate(text: string): string {
  return text.length > 40 ? `${text.slice(0, 37)}...` : text;
}
