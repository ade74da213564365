import type { FlowSchema } from 'kubernetes-types/flowcontrol/v1';
import { getRequestAttributes } from '../../kubernetes/apiserver/auth/request-attributes.ts';
import {
  classify,
  getLevelName,
  orderSchemas,
} from '../../kubernetes/apiserver/flow-control/classify.ts';
import { startCallers, tellWrongCaller } from '../engine/api-callers.ts';
import type { GoalRules } from '../engine/goal.ts';
import type { GoalCluster } from '../engine/goal-cluster.ts';
import { isOfGoal } from '../engine/goal-label.ts';
import { accountUser, groupsOf } from '../engine/trials/rights.ts';

const urgent = 'ambulance-urgent';
const levels = { dispatch: urgent, statistics: 'ambulance-slow' };
const loop = "ask ''; sleep 2";
const others = [accountUser('ambulance', 'default'), accountUser('default', 'dispatch'), 'ada'];

/** A schema from an earlier play can be the repair already. */
export const tellObstacle: GoalRules['tellObstacle'] = async (cluster) => {
  const own = (await cluster.list('flowschemas')).find(
    (schema) =>
      !isOfGoal(schema) && Object.values(levels).includes(getLevelName(schema as FlowSchema)),
  )?.metadata.name;
  return (
    own &&
    `your FlowSchema "${own}" refers to one of the goal's priority levels. Delete it first: kubectl delete flowschema ${own}`
  );
};

export const prepare: GoalRules['prepare'] = (cluster) =>
  startCallers(cluster, Object.keys(levels), loop);

export const check: GoalRules['check'] = async (cluster) => {
  const findLevel = await readLevels(cluster);
  for (const [name, level] of Object.entries(levels)) {
    const wrong = await tellWrongCaller(cluster, name, loop, async (user) =>
      findLevel(user) === level
        ? undefined
        : `Requests from \`${name}\` don't run at the priority level \`${level}\`.`,
    );
    if (wrong) return wrong;
  }
  const other = others.find((user) => findLevel(user) === urgent);
  return other && `Requests from \`${other}\` would also run at the priority level \`${urgent}\`.`;
};

/** Finds the level of a user's request for the ConfigMaps, with the apiserver's own code. */
async function readLevels(cluster: GoalCluster): Promise<(user: string) => string> {
  const names = (await cluster.list('prioritylevelconfigurations')).map((l) => l.metadata.name);
  const schemas = (await cluster.list('flowschemas')) as FlowSchema[];
  const ordered = orderSchemas(schemas, (level) => names.includes(level));
  const request = { verb: 'list', resource: 'configmaps', namespace: cluster.namespace } as const;
  return (name) =>
    classify(
      ordered,
      getRequestAttributes({ name, uid: '', groups: groupsOf(name), extra: {} }, request),
    ).level;
}
