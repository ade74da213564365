import {
  type CelFunc,
  type CelList,
  CelScalar,
  celEnv,
  celFunc,
  celList,
  listType,
} from '@bufbuild/cel';
import { strings } from '@bufbuild/cel/ext';
import { costOf, spend, wholeCostOf } from '../run.ts';
import { accessFunctions } from './access.ts';
import { listFunctions } from './lists.ts';
import { quantityFunctions } from './quantities.ts';
import { textFunctions } from './texts.ts';

const { DYN } = CelScalar;
const list = listType(DYN);

/** Gives its argument back. The reader of expressions puts it around each step of a loop, which costs nothing otherwise. */
export const step = '@step';

/** Those that look at all that is in a list or map. */
const thorough = new Set(['_==_', '_!=_', '@in', 'format', 'join', 'indexOf', 'lastIndexOf']);
/** Those that read a pattern: each character is compared with each part of it. */
const matching = new Set(['matches', 'find', 'findAll']);

/** Lists that were joined, as arrays: the library would pile up one list on the other, and take long to read them. */
const joined = new WeakMap<CelList, readonly unknown[]>();

const own: readonly CelFunc[] = [
  celFunc(step, [DYN], DYN, (value) => value),
  celFunc('_+_', [list, list], list, (a, b) => {
    const items = [...(joined.get(a) ?? a)].concat([...b]);
    const both = celList(items as never);
    joined.set(both, items);
    return both;
  }),
  ...strings,
  ...listFunctions,
  ...textFunctions,
  ...quantityFunctions,
  ...accessFunctions,
];

const whole = celEnv({ funcs: [...own] });

/** All functions, with a price. */
export const environment = celEnv({ funcs: [...whole.funcs].map(price) });

function price(func: CelFunc): CelFunc {
  const look = thorough.has(func.name) ? wholeCostOf : costOf;
  const call: CelFunc['call'] = (id, target, args) => {
    const costs = [target, ...args].map(look);
    spend(costs.reduce((sum, cost) => (matching.has(func.name) ? sum * cost : sum + cost), 1));
    const result = func.call(id, target, args);
    spend(costOf(result));
    return result;
  };
  return Object.create(func, { call: { value: call } });
}
