import { distance } from 'fastest-levenshtein';
import type { RosterLearner } from '../assignment/roster-learner.ts';
import type { Owner } from '../intake/downloads/label.ts';
import { listNameVariants, normalizeId } from './normalize.ts';

/** A name made ready to be compared with many. */
interface NameShape {
  readonly words: readonly string[];
  /** All orders of its words, joined. */
  readonly orders: readonly string[];
  readonly digits: string;
}

/** Learners whose name or id differs little from an owner's: a typing mistake, or a second first name. They are asked about, not taken. */
export function findNearNames(owner: Owner, learners: readonly RosterLearner[]): RosterLearner[] {
  const names = [owner.name, ...owner.ids].map(shapeOf).filter(({ orders }) => {
    const [first = ''] = orders;
    return first.length >= 5 && !/^\d+$/.test(first);
  });
  return learners.filter((learner) =>
    shapesOf(learner).some((known) => names.some((name) => isNear(name, known))),
  );
}

const shapes = new WeakMap<RosterLearner, readonly NameShape[]>();

function shapesOf(learner: RosterLearner): readonly NameShape[] {
  const known = shapes.get(learner) ?? [learner.name, learner.id].map(shapeOf);
  shapes.set(learner, known);
  return known;
}

function shapeOf(name: string): NameShape {
  const words = normalizeId(name)
    .split(/[^\p{L}]+/u)
    .filter((word) => word.length > 1);
  return { words, orders: listNameVariants(name), digits: name.replace(/\D/g, '') };
}

function isNear(name: NameShape, known: NameShape): boolean {
  if (holdsAllWords(name, known) || holdsAllWords(known, name)) return true;
  // Numbers in a name tell people apart: ann-1 is not ann-2.
  return name.digits === known.digits && known.orders.some((way) => isTypo(way, name.orders[0]!));
}

/** Whether all words of the shorter name, at least two, are in the longer one. */
function holdsAllWords(longer: NameShape, { words }: NameShape): boolean {
  return words.length > 1 && words.every((word) => longer.words.includes(word));
}

function isTypo(one: string, other: string): boolean {
  const most = 1 + one.length / 10;
  return Math.abs(one.length - other.length) <= most && distance(one, other) <= most;
}
