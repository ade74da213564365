import type { Random } from 'course/kit';
import { chance, pick } from './arbitrary.ts';
import { commonKinds } from './common-kinds.ts';
import { customKinds } from './custom-kinds.ts';
import type { Kind } from './kind.ts';
import { otherKinds } from './other-kinds.ts';

export function findKind(name: string): Kind {
  const kind = [...commonKinds, ...customKinds, ...otherKinds].find((each) => each.name === name);
  if (!kind) throw new Error(`Sequences can't write to the kind "${name}".`);
  return kind;
}

export function chooseKind(random: Random): Kind {
  if (chance(random, 0.12)) return pick(random, otherKinds);
  return pick(random, chance(random, 0.45) ? customKinds : commonKinds);
}
