import { apiserverParts } from './apiserver/apiserver.ts';
import { components } from './components.ts';
import { etcdParts } from './etcd/parts.ts';
import type { PartName } from './parts.ts';

/** The IDs of the exercises that make up the cluster. */
export const partNames: readonly PartName[] = [
  ...new Set<PartName>([
    ...etcdParts,
    ...apiserverParts,
    ...components.flatMap(({ parts }) => parts),
  ]),
];
