import {
  type CelFunc,
  type CelList,
  CelScalar,
  type CelValue,
  celMethod,
  listType,
} from '@bufbuild/cel';

const { BOOL, DYN, INT } = CelScalar;
const list = listType(DYN);

/** Functions of lists that Kubernetes adds. Settled by apiserver pkg/cel/library/lists.go. */
export const listFunctions: readonly CelFunc[] = [
  celMethod('isSorted', list, [], BOOL, function () {
    const items = [...this];
    return items.every((each, i) => i === 0 || !isLess(each, items[i - 1]!));
  }),
  celMethod('sum', list, [], DYN, function () {
    const items = [...this];
    if (items.every((each) => typeof each === 'bigint'))
      return items.reduce<bigint>((sum, each) => sum + (each as bigint), 0n);
    return items.reduce<number>((sum, each) => sum + Number(each), 0);
  }),
  celMethod('min', list, [], DYN, function () {
    return pick(this, 'min', (each, best) => isLess(each, best));
  }),
  celMethod('max', list, [], DYN, function () {
    return pick(this, 'max', (each, best) => isLess(best, each));
  }),
  celMethod('indexOf', list, [DYN], INT, function (wanted) {
    return BigInt([...this].indexOf(wanted));
  }),
  celMethod('lastIndexOf', list, [DYN], INT, function (wanted) {
    return BigInt([...this].lastIndexOf(wanted));
  }),
];

function pick(
  items: CelList,
  name: string,
  isBetter: (each: CelValue, best: CelValue) => boolean,
): CelValue {
  const [first, ...others] = items;
  if (first === undefined) throw new Error(`${name} called on empty list`);
  return others.reduce((best, each) => (isBetter(each, best) ? each : best), first);
}

function isLess(a: CelValue, b: CelValue): boolean {
  if (typeof a !== typeof b || typeof a === 'object') throw new Error('no such overload');
  return a! < b!;
}
