// The program that renders one reel. It's in a ConfigMap, so that a test can change its input.
import { t } from '../../../text/messages.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { renderScript } from '../engine/goal-scripts.ts';
import { commandLineOf } from '../engine/pod-template.ts';
import { getPodRequest } from '../engine/quantities.ts';
import { suggestRestart } from '../engine/suggest-restart.ts';

/** What the Pods that start from now on will find. */
export interface Footage {
  readonly secondsPerReel?: number;
  readonly damagedReel?: number;
}

export async function loadFootage(
  cluster: GoalCluster,
  { secondsPerReel = 5, damagedReel }: Footage = {},
): Promise<void> {
  const metadata = { name: 'renderer' };
  const data = {
    RENDERER: renderScript,
    SECONDS_PER_REEL: String(secondsPerReel),
    DAMAGED_REEL: String(damagedReel ?? 'none'),
  };
  await cluster.createIfAbsent('configmaps', { metadata });
  await cluster.patch('configmaps', metadata.name, { data });
}

/** Checks that the CronJob still runs the renderer on six reels, and requests its CPU. */
export async function checkRenderer(cluster: GoalCluster): Promise<string | undefined> {
  const spec = (await cluster.get('cronjobs', 'render'))?.spec?.jobTemplate.spec;
  if (!spec) return suggestRestart(cluster, t('There is no CronJob `render`.'));
  const container = spec.template.spec?.containers[0];
  if (commandLineOf(container) !== 'sh -c $(RENDERER)' || container?.env?.length)
    return t('The renderer must run `sh -c $(RENDERER)`, without any `env` of its own.');
  if (getPodRequest(spec.template, 'cpu') < 1000)
    return t('The renderer needs 1 CPU, but requests less.');
  return spec.completions === 6 && spec.completionMode === 'Indexed'
    ? undefined
    : t('The film has 6 reels, so it needs an Indexed Job with 6 completions.');
}
