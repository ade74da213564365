import { backup } from './backup.ts';
import { crash } from './crash.ts';
import { deletedOwner } from './deleted-owner.ts';
import { demandingPods } from './demanding-pods.ts';
import { deploy, expose } from './deploy.ts';
import { disks } from './disks.ts';
import { everyNode } from './every-node.ts';
import { enough, fullHouse } from './full-house.ts';
import { hanging, recovered } from './hanging.ts';
import { keepNames, sameName } from './keep-names.ts';
import { lostLeader } from './lost-leader.ts';
import { lostSelector } from './lost-selector.ts';
import { nodesJoin } from './nodes-join.ts';
import { rollout } from './rollout.ts';
import type { Scene } from './scene.ts';
import { comingBack, silence } from './silence.ts';
import { whoMayNot } from './who-may-not.ts';

/** The story, in order. */
export const scenes: readonly Scene[] = [
  nodesJoin,
  deploy,
  expose,
  whoMayNot,
  hanging,
  recovered,
  crash,
  silence,
  comingBack,
  lostLeader,
  fullHouse,
  enough,
  rollout,
  demandingPods,
  lostSelector,
  backup,
  disks,
  everyNode,
  deletedOwner,
  keepNames,
  sameName,
];
