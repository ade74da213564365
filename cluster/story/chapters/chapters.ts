import { backup } from './backup.ts';
import type { Chapter } from './chapter.ts';
import { crash } from './crash.ts';
import { deletedOwner } from './deleted-owner.ts';
import { deniedRequests } from './denied-requests.ts';
import { deploy, expose } from './deploy.ts';
import { disks } from './disks.ts';
import { everyNode } from './every-node.ts';
import { hanging, recovered } from './hanging.ts';
import { lostLeader } from './lost-leader.ts';
import { nodePartition, nodeReturns } from './node-partition.ts';
import { nodesJoin } from './nodes-join.ts';
import { outOfCapacity, scaleDown } from './out-of-capacity.ts';
import { rollout } from './rollout.ts';
import { schedulingConstraints } from './scheduling-constraints.ts';
import { selectorTypo } from './selector-typo.ts';
import { sameName, stableNames } from './stable-names.ts';

/** The story's chapters, in order. */
export const chapters: readonly Chapter[] = [
  nodesJoin,
  deploy,
  expose,
  deniedRequests,
  hanging,
  recovered,
  crash,
  nodePartition,
  nodeReturns,
  lostLeader,
  outOfCapacity,
  scaleDown,
  rollout,
  schedulingConstraints,
  selectorTypo,
  backup,
  disks,
  everyNode,
  deletedOwner,
  stableNames,
  sameName,
];
