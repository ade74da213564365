import { backup } from './backup.ts';
import { crash } from './crash.ts';
import { deletedOwner } from './deleted-owner.ts';
import { schedulingConstraints } from './demanding-pods.ts';
import { deploy, expose } from './deploy.ts';
import { disks } from './disks.ts';
import { everyNode } from './every-node.ts';
import { outOfCapacity, scaleDown } from './full-house.ts';
import { hanging, recovered } from './hanging.ts';
import { sameName, stableNames } from './keep-names.ts';
import { lostLeader } from './lost-leader.ts';
import { selectorTypo } from './lost-selector.ts';
import { nodesJoin } from './nodes-join.ts';
import { rollout } from './rollout.ts';
import type { Chapter } from './scene.ts';
import { nodePartition, nodeReturns } from './silence.ts';
import { deniedRequests } from './who-may-not.ts';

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
