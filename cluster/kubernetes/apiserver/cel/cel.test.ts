import { describe, expect, it } from 'vitest';
import { findKindType } from '#apimachinery';
import type { Authorize, EvaluationInput } from './cel.ts';
import { expressions } from './compile.ts';

const object = {
  metadata: { name: 'web-1', namespace: 'default', labels: { app: 'web', environment: 'prod' } },
  spec: {
    replicas: 3,
    ratio: 0.5,
    containers: [
      { name: 'a', image: 'prod.example.com/a:1', resources: { limits: { memory: '1Gi' } } },
      { name: 'b', image: 'busybox' },
    ],
    ports: [80, 443],
  },
};
const authorize: Authorize = ({ verb, resource, namespace }) => ({
  allowed: `${verb} ${resource} ${namespace}` === 'get pods default',
  reason: 'a role',
});

function evaluate(source: string, overrides: Partial<EvaluationInput> = {}): unknown {
  const variableTypes = {
    object: 'dyn',
    oldObject: 'dyn',
    authorizer: 'dyn',
    variables: ['odd'],
  } as const;
  const variables = {
    object,
    oldObject: null,
    authorizer: { group: '', resource: 'pods', namespace: 'default' },
    variables: { odd: () => true },
  };
  const values = { variables, authorize, budget: { left: 100_000 }, ...overrides };
  const expression = expressions.compile(source, variableTypes);
  if (expression.errors.length > 0) throw new Error(expression.errors.join('\n'));
  return expression.evaluate(values);
}

describe('CEL expressions', () => {
  // Most of these are examples from the Kubernetes documentation.
  it.each([
    ['object.spec.replicas <= 5', true],
    ['object.spec.replicas % 2 == 1 && variables.odd', true],
    ["'wants 3, got ' + string(object.spec.replicas)", 'wants 3, got 3'],
    ["!has(object.spec.paused) || object.spec.paused == 'x'", true],
    ['has(object.spec.containers[0].resources.limits)', true],
    [
      "'environment' in object.metadata.labels ? object.metadata.labels['environment'] : 'none'",
      'prod',
    ],
    ["object.spec.containers.filter(c, c.image.contains('example.com/')).size()", 1n],
    ["object.spec.containers.all(c, c.image.startsWith('prod.'))", false],
    ["object.spec.containers.exists_one(c, c.name == 'a')", true],
    ['object.spec.containers.map(c, c.name)', ['a', 'b']],
    ['type(object.spec.replicas) == int && type(object.spec.ratio) == double', true],
    ["object.metadata.name.matches('^[a-z]+-[0-9]+$')", true],
    ["object.metadata.name.find('[0-9]+')", '1'],
    ['object.spec.ports.sum() == 523 && object.spec.ports.isSorted()', true],
    ['oldObject == null', true],
    ["oldObject == null || oldObject.spec.replicas < 'a'", true],
    [
      "quantity(object.spec.containers[0].resources.limits.memory).isGreaterThan(quantity('500Mi'))",
      true,
    ],
    ["quantity('1Gi').add(quantity('1Gi')).compareTo(quantity('2Gi'))", 0n],
    ["url('https://example.com:80/a?b=1').getHostname()", 'example.com'],
    ["authorizer.group('').resource('pods').namespace('default').check('get').allowed()", true],
    ["authorizer.requestResource.check('delete').allowed()", false],
    ["'%s has %d'.format(['web', object.spec.replicas])", 'web has 3'],
    ["duration('1h') > duration('59m')", true],
    ['object.spec.?paused.orValue(false)', false],
    ["matches(object.metadata.name, '^web-')", true],
    ['object.spec.ports.all(i, port, port > i)', true],
    ["object.metadata.labels.exists(key, value, key == 'app' && value == 'web')", true],
    ['object.spec.ports.existsOne(i, port, i > 0)', true],
    ['object.spec.ports.transformList(i, port, i > 0, port + i)', [444n]],
    ["{'a': 'b'}.transformMap(key, value, key + value)", new Map([['a', 'ab']])],
    ["{'a': 'b'}.transformMapEntry(key, value, {value: key})", new Map([['b', 'a']])],
  ])('evaluates %s', (source, result) => {
    expect(evaluate(source)).toEqual(result);
  });

  it.each([
    ['object.spec.nothing == 1', 'no such key: nothing'],
    ["'got ' + object.spec.replicas", 'no such overload'],
    ['object.spec.ports[7] == 1', 'index out of bounds: 7'],
  ])('%s fails: %s', (source, message) => {
    expect(() => evaluate(source)).toThrow(message);
  });

  it.each([
    ['... [] bad', 'ERROR: <input>:1:2: Syntax error: '],
    ['('.repeat(300), 'expression recursion limit exceeded: 250'],
    [`1${' + 1'.repeat(20_000)}`, 'it is too long'],
    [
      'nothing > 1',
      "<input>:1:1: undeclared reference to 'nothing' (in container '')\n | nothing > 1\n | ^",
    ],
    ['variables.even', "<input>:1:10: undefined field 'even'"],
    ['nothing(object)', "undeclared reference to 'nothing'"],
    ['object.spec.ports.all(p, q > 1)', "undeclared reference to 'q'"],
    ["1 > 'a'", "found no matching overload for '_>_' applied to '(int, string)'"],
  ])('rejects invalid expression %#', (source, message) => {
    expect(() => evaluate(source)).toThrow(message);
  });

  it('type-checks against API types', () => {
    const variables = { object: findKindType('apps/v1', 'Deployment')! };
    const typeErrors = (source: string) => expressions.compile(source, variables).errors.join('\n');
    expect(
      typeErrors(
        'object.spec.replicas > 1 && object.spec.template.spec.containers.all(c, c.name != "")',
      ),
    ).toBe('');
    expect(typeErrors('object.replicas > 1')).toBe(
      "ERROR: <input>:1:7: undefined field 'replicas'\n | object.replicas > 1\n | ......^",
    );
    expect(typeErrors("object.spec.replicas > '1'")).toContain("'_>_' applied to '(int, string)'");
  });
});

describe('the cost limit stops', () => {
  const ten = '[0,1,2,3,4,5,6,7,8,9]';
  const nest = (macro: string, body: string) =>
    `${`${ten}.${macro}(x, `.repeat(9)}${body}${')'.repeat(9)}`;
  const hugeString = `${"['aaaaaaaaaa']"}${'.map(x, x + x)'.repeat(60)}`;
  const largeString = `['aaaaaaaaaa']${'.map(x, x + x)'.repeat(10)}`;
  const nestedList = `[1]${'.map(x, [x, x])'.repeat(60)}`;
  it.each([
    ['nested loops', nest('all', 'true')],
    ['nested loops that call no function', nest('exists_one', 'false')],
    ['strings that keep doubling', `${hugeString}.size() > 0`],
    ['lists that keep doubling', `[[1]]${'.map(x, x + x)'.repeat(60)}.size() > 0`],
    [
      'work hidden behind a logical operator',
      `false && ${nest('all', 'true')} || ${nest('all', 'true')} || true`,
    ],
    [
      'repeated comparisons',
      `${ten}.all(a, ${ten}.all(b, ${ten}.all(c, ${ten}.all(d, object == object))))`,
    ],
    ['comparing an exponentially nested list', `[${nestedList}].all(x, x == x)`],
    ['formatting an exponentially nested list', `'%s'.format(${nestedList})`],
    ['large replacements', `${largeString}.all(x, x.replace('a', x) != '')`],
    ['expensive regular expressions', `${largeString}.all(x, x.matches('(a{1000})*b'))`],
    ['loops that keep raising errors', nest('all', '1 / 0 > 0')],
  ])('%s', (_, source) => {
    expect(() => evaluate(source)).toThrow('operation cancelled: actual cost limit exceeded');
  });
});

it.each([
  ['10.0.100.0', true],
  ['0001::10.0.0.1', true],
  ['010.0.0.1', false],
  ['10.0.0.01', false],
  ['::010.0.0.1', false],
  ['00001::', false],
  ['::ffff:10.0.0.1', false],
])('is stricter about IP addresses than API fields are: isIP(%j) is %s', (address, isValid) => {
  expect(evaluate(`isIP('${address}')`)).toBe(isValid);
});
