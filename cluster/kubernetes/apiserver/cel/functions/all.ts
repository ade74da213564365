import { accessFunctions } from './access.ts';
import { conversions } from './conversions.ts';
import { formatFunctions } from './formats.ts';
import { listFunctions } from './lists.ts';
import { networkFunctions } from './networks.ts';
import { operators } from './operators.ts';
import { optionalFunctions } from './optionals.ts';
import { type Overload, readOverload } from './overload.ts';
import { quantityFunctions } from './quantities.ts';
import { stringFunctions } from './strings.ts';
import { timeFunctions } from './times.ts';
import { urlFunctions } from './urls.ts';

/** Upstream: apiserver pkg/cel/environment/base.go. */
const libraries = [
  operators,
  conversions,
  timeFunctions,
  stringFunctions,
  listFunctions,
  optionalFunctions,
  urlFunctions,
  networkFunctions,
  formatFunctions,
  quantityFunctions,
  accessFunctions,
];

const overloads = new Map<string, Overload[]>();
for (const each of libraries.flatMap(Object.entries).map(readOverload))
  overloads.set(each.name, [...findOverloads(each.name), each]);

/** All functions and methods of that name. */
export function findOverloads(name: string): readonly Overload[] {
  return overloads.get(name) ?? [];
}
