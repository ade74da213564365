import { apiserverParts } from './apiserver/apiserver.ts';
import { components } from './components.ts';
import { etcdParts } from './etcd/parts.ts';
import type { PartName } from './parts.ts';

/** The exercises of which the cluster is made. */
export const partNames: readonly PartName[] = [
  ...new Set<PartName>([
    ...etcdParts,
    ...apiserverParts,
    ...components.flatMap(({ parts }) => parts),
  ]),
];
