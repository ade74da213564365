import type { FlowSchema } from 'kubernetes-types/flowcontrol/v1';
import { t } from '../../../text/messages.ts';
import { getRequestAttributes } from '../../kubernetes/apiserver/auth/request-attributes.ts';
import {
  classify,
  getLevelName,
  orderSchemas,
} from '../../kubernetes/apiserver/flow-control/classify.ts';
import { checkCaller, startCallers } from '../engine/api-callers.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { hasGoalLabel } from '../engine/goal-label.ts';
import { ambulanceScript } from '../engine/goal-scripts.ts';
import { getImplicitGroups, serviceAccountUser } from '../engine/trials/permissions.ts';

const urgentLevel = 'ambulance-urgent';
const levels = { dispatch: urgentLevel, statistics: 'ambulance-slow' };
const otherUsers = [
  serviceAccountUser('ambulance', 'default'),
  serviceAccountUser('default', 'dispatch'),
  'ada',
];

/** A FlowSchema left over from an earlier attempt could already solve the goal. */
export const findConflict: GoalRules['findConflict'] = async (cluster) => {
  const leftover = (await cluster.list('flowschemas')).find(
    (schema) =>
      !hasGoalLabel(schema) && Object.values(levels).includes(getLevelName(schema as FlowSchema)),
  )?.metadata.name;
  return (
    leftover &&
    t(
      'your FlowSchema "{name}" refers to one of the goal\'s priority levels. Delete it first: kubectl delete flowschema {name}',
      { name: leftover },
    )
  );
};

export const prepare: GoalRules['prepare'] = (cluster) =>
  startCallers(cluster, Object.keys(levels), ambulanceScript);

/**
 * The learner must route API requests from `dispatch`, and no other account, to the priority level
 * `ambulance-urgent`.
 */
export const check: GoalRules['check'] = async (cluster) => {
  const findLevel = await createLevelClassifier(cluster);
  for (const [name, level] of Object.entries(levels)) {
    const problem = await checkCaller(cluster, name, ambulanceScript, async (user) =>
      findLevel(user) === level
        ? undefined
        : t("Requests from `{name}` don't run at the priority level `{level}`.", { name, level }),
    );
    if (problem) return problem;
  }
  const other = otherUsers.find((user) => findLevel(user) === urgentLevel);
  return (
    other &&
    t('Requests from `{name}` would also run at the priority level `{level}`.', {
      name: other,
      level: urgentLevel,
    })
  );
};

/**
 * Returns a function that finds the priority level of a user's request to list ConfigMaps, using
 * the apiserver's own classifier.
 */
async function createLevelClassifier(cluster: GoalCluster): Promise<(user: string) => string> {
  const names = (await cluster.list('prioritylevelconfigurations')).map((l) => l.metadata.name);
  const schemas = (await cluster.list('flowschemas')) as FlowSchema[];
  const ordered = orderSchemas(schemas, (level) => names.includes(level));
  const request = { verb: 'list', resource: 'configmaps', namespace: cluster.namespace } as const;
  return (name) =>
    classify(
      ordered,
      getRequestAttributes({ name, uid: '', groups: getImplicitGroups(name), extra: {} }, request),
    ).level;
}
