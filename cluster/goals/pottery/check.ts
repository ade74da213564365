import { t } from '../../../text/messages.ts';
import type { GoalRules } from '../engine/goal.ts';
import { checkStablePods } from '../engine/stable-pods.ts';
import { findContainerByCommand } from '../engine/trials/app-checks.ts';
import { readLog } from '../engine/trials/container-exec.ts';
import { checkDeploymentPods, type PodCheck } from '../engine/workload-pods.ts';

const script =
  // biome-ignore lint/suspicious/noTemplateCurlyInString: it is a script for the shell
  'sh -c echo "The wheel turns." glaze="${GLAZE_COLOR:?this variable is not set}" while true; do echo "I made a $glaze cup."; sleep 5; done';

/**
 * The learner must keep the `pottery` container running and making blue cups, without changing its
 * script.
 */
export const check: GoalRules['check'] = async (cluster) =>
  (await checkDeploymentPods(cluster, 'pottery', 1, checkPotterOutput)) ??
  checkStablePods(cluster, 'pottery', 1);

const checkPotterOutput: PodCheck = async (pod, cluster) => {
  const potter = findContainerByCommand(pod, script);
  if (!potter) return t("The Pod no longer runs the potter's original script.");
  const log = await readLog(cluster, { pod, container: potter.name });
  const [, color] = /I made a (.*?) cup/s.exec(log) ?? [];
  if (color === undefined) return t("The potter hasn't made a cup.");
  return color.trim().toLowerCase() === 'blue'
    ? undefined
    : t('The cups must be blue, not `{color}`.', { color });
};
