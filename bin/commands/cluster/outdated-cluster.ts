import type { ClusterView, LiveCluster, RunningCluster } from '../../../cluster/index.ts';
import { courseVersion } from '../../../grader/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';

/**
 * Explains that another build of the course started the running cluster. We leave the restart to
 * the learner, because it interrupts their Pods and forgets flags such as `--with`.
 */
export function outdatedClusterError(
  cluster: Pick<RunningCluster, 'courseVersion' | 'goal'>,
): UsageError {
  const versions = { started: cluster.courseVersion, running: courseVersion };
  return new UsageError(
    versions.started === versions.running
      ? t('Your cluster was started by another build of the course, so new Pods may not start.')
      : t(
          "Your cluster was started by course version {started}, but you're running {running}, so new Pods may not start.",
          versions,
        ),
    cluster.goal
      ? t('To start the goal again, run: npx course cluster goal {goal}', { goal: cluster.goal })
      : t('Restart it, which keeps its objects: npx course cluster down && npx course cluster up'),
  );
}

/** Keeps a warning as the latest event on the cluster screen. */
export function withOutdatedWarning(cluster: LiveCluster): LiveCluster {
  const warning: ClusterView['happenings'][number] = {
    kind: 'event',
    at: Date.now(),
    warning: true,
    object: 'Cluster',
    reason: 'Outdated',
    message: t('outdated, run `npx course cluster down`, then `up`'),
  };
  return {
    ...cluster,
    follow: (listener) =>
      cluster.follow((view) => listener({ ...view, happenings: [...view.happenings, warning] })),
  };
}
