import type { Stored, Website } from 'course/kit';
import { type Line, line, type Span, span } from '#simulation';
import { entryKey, readyOf, type WebsiteCluster, websites } from '#small-cluster';
import { blog } from './user-choices.ts';

const missing = span('none', 'dim');

/** The Website, its children, and its entry in the directory. */
export function drawWebsite(cluster: WebsiteCluster, isRunning: boolean): Line[] {
  const site = cluster.find(websites, blog);
  const [page] = cluster.children('configmaps', blog);
  const [deployment] = cluster.children('deployments', blog);
  const [service] = cluster.children('services', blog);
  const pods = `${deployment?.status?.availableReplicas ?? 0} of ${deployment?.spec?.replicas} Pods`;
  const entry = cluster.directory()?.data?.[entryKey(blog)];
  return [
    row('operator', isRunning ? span('running', 'good') : span('down', 'bad')),
    line(),
    line(span('namespace shop', 'strong')),
    ...drawSite(site),
    row('  ConfigMap', page ? cut(page.metadata.name) : missing),
    row('  Deployment', deployment ? `${cut(deployment.metadata.name)}, ${pods}` : missing),
    row('  Service', service ? cut(service.metadata.name) : missing),
    line(),
    line(span('namespace kube-public', 'strong')),
    row('  entry', entry ? cut(entry) : missing, span(entry && !site ? '  left over' : '', 'bad')),
  ];
}

function drawSite(site: Stored<Website> | undefined): Line[] {
  if (!site) return [row('  Website', missing), line(), line()];
  const { generation, finalizers = [], deletionTimestamp } = site.metadata;
  const ready = readyOf(site);
  const told = `${ready?.status}, for generation ${ready?.observedGeneration}`;
  const wishes = `blog, replicas ${site.spec.replicas}, generation ${generation}`;
  return [
    row('  Website', wishes, span(deletionTimestamp ? '  being deleted' : '', 'warn')),
    row('    finalizers', finalizers.length > 0 ? cut(finalizers.join(', ')) : missing),
    row('    Ready', ready ? span(told, ready.status === 'True' ? 'good' : 'warn') : missing),
  ];
}

function row(title: string, ...pieces: (string | Span)[]): Line {
  return line(title.padEnd(17), ...pieces);
}

/** The learner chooses the names. */
function cut(text: string): string {
  return text.length > 40 ? `${text.slice(0, 37)}...` : text;
}
