import { authorizerFunctions } from './authorizer.ts';
import { conversions } from './conversions.ts';
import { formatFunctions } from './formats.ts';
import { listFunctions } from './lists.ts';
import { networkFunctions } from './networks.ts';
import { operators } from './operators.ts';
import { optionalFunctions } from './optionals.ts';
import { type Overload, parseOverload } from './overload.ts';
import { quantityFunctions } from './quantities.ts';
import { semverFunctions } from './semver.ts';
import { stringFunctions } from './strings.ts';
import { timeFunctions } from './times.ts';
import { urlFunctions } from './urls.ts';

/**
 * Every CEL function library.
 * Upstream: apiserver pkg/cel/environment/base.go.
 */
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
  semverFunctions,
  authorizerFunctions,
];

const overloads = new Map<string, Overload[]>();
for (const overload of libraries.flatMap(Object.entries).map(parseOverload))
  overloads.set(overload.name, [...findOverloads(overload.name), overload]);

/** Returns all function and method overloads with this name. */
export function findOverloads(name: string): readonly Overload[] {
  return overloads.get(name) ?? [];
}
