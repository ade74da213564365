import { authorizeCurrent, spend } from '../budget.ts';
import type { AccessCheck } from '../cel.ts';
import { fail, type Value } from '../values.ts';
import { defineEach, type Library } from './overload.ts';

/** An authorization check under construction, or its result. */
type CheckState = ReadonlyMap<Value, Value>;

/** The cost of a check, which scans all roles. */
const checkCost = 350;
const builderMethods = [
  'path',
  'group',
  'resource',
  'subresource',
  'namespace',
  'name',
  'fieldSelector',
  'labelSelector',
];

/**
 * Creates the `authorizer` variable: an empty check, whose `requestResource` is prefilled with the
 * request's resource. The `@` keys can't occur in a user's map.
 */
export function createAuthorizer(request: Partial<AccessCheck>): CheckState {
  const attributes = Object.entries(request).filter(([, value]) => value !== undefined);
  return new Map<Value, Value>([
    ['@asks', true],
    ['requestResource', new Map<Value, Value>([['@asks', true], ...attributes])],
  ]);
}

/**
 * The authorizer library, as in
 * `authorizer.group('apps').resource('deployments').namespace('default').check('create').allowed()`.
 * Upstream: apiserver pkg/cel/library/authz.go.
 */
export const authorizerFunctions: Library = {
  ...defineEach(builderMethods, (attribute) => ({
    [`.${attribute}(map<string, dyn>, string) map<string, dyn>`]: (
      check: CheckState,
      value: string,
    ) => withAttribute(check, attribute, value),
  })),
  '.serviceAccount(map<string, dyn>, string, string) map<string, dyn>': (
    check: CheckState,
    namespace: string,
    name: string,
  ) => withAttribute(check, 'serviceAccount', `${namespace}:${name}`),
  '.check(map<string, dyn>, string) map<string, dyn>': (check: CheckState, verb: string) => {
    spend(checkCost);
    const { allowed, reason } = authorizeCurrent(
      Object.fromEntries(withAttribute(check, 'verb', verb)),
    );
    return new Map<Value, Value>([
      ['@allowed', allowed],
      ['@reason', reason],
    ]);
  },
  '.allowed(map<string, dyn>) bool': (decision: CheckState) => decision.get('@allowed') === true,
  '.reason(map<string, dyn>) string': (decision: CheckState) => decision.get('@reason') ?? '',
  '.errored(map<string, dyn>) bool': () => false,
  '.error(map<string, dyn>) string': () => '',
};

function withAttribute(check: CheckState, attribute: string, value: string): CheckState {
  if (!check.has('@asks')) fail('no such overload');
  return new Map([...check, [attribute, value]]);
}
