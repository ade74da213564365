import {
  type ArgumentCheck,
  fields,
  listOf,
  numeric,
  oneOf,
  optional,
  type Shape,
  signature,
  text,
  variants,
} from './shape.ts';

const rangeEnd = optional(text);
const putOptions = { lease: optional(numeric) };
const rangeOptions = {
  rangeEnd,
  revision: optional(numeric),
  limit: optional(numeric),
  sort: optional(
    fields("{ target: 'mod', order: 'ascend' }", {
      target: oneOf('key', 'version', 'create', 'mod', 'value'),
      order: oneOf('ascend', 'descend'),
    }),
  ),
};

const conditionExample = "{ key: 'a', target: 'mod', result: '=', than: 7 }";
const compareFields = { key: text, result: oneOf('=', '!=', '>', '<') };
const numericCondition = fields(conditionExample, { ...compareFields, than: numeric });
const condition: Shape = variants(conditionExample, 'target', {
  version: numericCondition,
  create: numericCondition,
  mod: numericCondition,
  lease: numericCondition,
  value: fields("{ key: 'a', target: 'value', result: '=', than: 'x' }", {
    ...compareFields,
    than: text,
  }),
});

const putExample = "{ op: 'put', key: 'a', value: 'x' }";
const operation: Shape = variants(putExample, 'op', {
  put: fields(putExample, { key: text, value: text, ...putOptions }),
  range: fields("{ op: 'range', key: 'a' }", { key: text, ...rangeOptions }),
  deleteRange: fields("{ op: 'deleteRange', key: 'a' }", { key: text, rangeEnd }),
});

type Call = 'put' | 'range' | 'deleteRange' | 'txn' | 'watch' | 'drain' | 'cancel';

/** Argument checks for etcd. Each throws TypeError if an argument is malformed. */
export const etcdArguments: Readonly<Record<Call, ArgumentCheck>> = {
  put: signature('put', { key: text, value: text, 'options?': fields('{ lease: 7 }', putOptions) }),
  range: signature('range', {
    key: text,
    'options?': fields("{ rangeEnd: 'b', limit: 10 }", rangeOptions),
  }),
  deleteRange: signature('deleteRange', {
    key: text,
    'options?': fields("{ rangeEnd: 'b' }", { rangeEnd }),
  }),
  txn: signature('txn', {
    request: fields('{ compare: [], success: [], failure: [] }', {
      compare: listOf(condition),
      success: listOf(operation),
      failure: listOf(operation),
    }),
  }),
  watch: signature('watch', {
    key: text,
    'options?': fields("{ rangeEnd: 'b', startRevision: 7, filters: ['noput'] }", {
      rangeEnd,
      startRevision: optional(numeric),
      filters: optional(listOf(oneOf('noput', 'nodelete'))),
    }),
  }),
  drain: signature('drain', { watchId: numeric }),
  cancel: signature('cancel', { watchId: optional(numeric) }),
};
