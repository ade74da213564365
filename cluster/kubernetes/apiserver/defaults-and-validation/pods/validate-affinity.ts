// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateAffinity and validateTopologySpreadConstraints.
import type {
  Affinity,
  FieldError,
  LabelSelector,
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PodAffinity,
  PodAffinityTerm,
  PreferredSchedulingTerm,
  TopologySpreadConstraint,
  WeightedPodAffinityTerm,
} from 'course/kit';
import { invalidValue, validateEnum, validateString } from '#apimachinery';
import { validateLabelSelector } from '../fields/selectors.ts';
import { dnsLabel, dnsSubdomain, labelValue, qualifiedName } from '../fields/text-formats.ts';
import {
  between,
  choice,
  each,
  fields,
  forbiddenIf,
  invalidIf,
  type Rule,
  repeatedIf,
  required,
  requiredIf,
  text,
} from './rules.ts';

const selected = 'exists in both matchLabelKeys and labelSelector';
const when = 'when `operator` is';
const some: Rule<number> = (field, count) =>
  requiredIf(count === 0, field, `must be specified ${when} 'In' or 'NotIn'`);
const none: Rule<number> = (field, count) =>
  forbiddenIf(count > 0, field, `may not be specified ${when} 'Exists' or 'DoesNotExist'`);
const one: Rule<number> = (field, count) =>
  requiredIf(count !== 1, field, `must be specified single value ${when} 'Lt' or 'Gt'`);
const oneName: Rule<number> = (field, count) =>
  requiredIf(
    count !== 1,
    field,
    `must be only one value ${when} 'In' or 'NotIn' for node field selector`,
  );

/** How many values each operator takes. */
const labelOperators = {
  In: some,
  NotIn: some,
  Exists: none,
  DoesNotExist: none,
  Gt: one,
  Lt: one,
};
const fieldOperators = { In: oneName, NotIn: oneName };

function checkOperator(
  field: string,
  { operator = '', values = [] }: NodeSelectorRequirement,
  operators: Readonly<Record<string, Rule<number>>>,
): FieldError[] {
  if (Object.hasOwn(operators, operator))
    return operators[operator]!(`${field}.values`, values.length);
  return [invalidValue(`${field}.operator`, operator, 'not a valid selector operator')];
}

const nodeTerm = fields<NodeSelectorTerm>({
  matchExpressions: each((field, requirement) => [
    ...checkOperator(field, requirement, labelOperators),
    ...validateString(`${field}.key`, requirement.key ?? '', qualifiedName),
  ]),
  matchFields: each((field, requirement) => [
    ...checkOperator(field, requirement, fieldOperators),
    ...(requirement.key === 'metadata.name'
      ? each<string>((at, name) => validateString(at, name, dnsSubdomain))(
          `${field}.values`,
          requirement.values,
        )
      : [invalidValue(`${field}.key`, requirement.key ?? '', 'not a valid field selector key')]),
  ]),
});

const weight: Rule<number | undefined> = (field, value = 0) =>
  between(1, 100, 'must be in the range 1-100')(field, value);

/** A value that no label can have is refused only where the term must hold. */
const termValues = fields<NodeSelectorTerm>({
  matchExpressions: each(fields<NodeSelectorRequirement>({ values: each(text(labelValue)) })),
});

/** What is wrong with the nodes to which something is limited. */
export const checkNodeSelector = fields<NodeSelector>({
  nodeSelectorTerms: required(
    each<NodeSelectorTerm>((field, term) => [...nodeTerm(field, term), ...termValues(field, term)]),
    'must have at least one node selector term',
  ),
});

const nodeAffinity = fields<NodeAffinity>({
  requiredDuringSchedulingIgnoredDuringExecution: checkNodeSelector,
  preferredDuringSchedulingIgnoredDuringExecution: each(
    fields<PreferredSchedulingTerm>({ weight, preference: nodeTerm }),
  ),
});

function checkPodTerm(field: string, term: Partial<PodAffinityTerm> = {}): FieldError[] {
  const {
    labelSelector,
    namespaces = [],
    topologyKey = '',
    matchLabelKeys = [],
    mismatchLabelKeys = [],
  } = term;
  return [
    ...validateLabelSelector(`${field}.labelSelector`, labelSelector),
    ...validateLabelSelector(`${field}.namespaceSelector`, term.namespaceSelector),
    ...namespaces.flatMap((name) => validateString(`${field}.namespace`, name, dnsLabel)),
    ...checkLabelKeys(`${field}.matchLabelKeys`, matchLabelKeys, labelSelector),
    ...checkLabelKeys(`${field}.mismatchLabelKeys`, mismatchLabelKeys, labelSelector),
    ...checkSelectedTwice(field, matchLabelKeys, labelSelector),
    ...each<string>((at, key) =>
      invalidIf(
        mismatchLabelKeys.includes(key),
        at,
        key,
        'exists in both matchLabelKeys and mismatchLabelKeys',
      ),
    )(`${field}.matchLabelKeys`, matchLabelKeys),
    ...requiredIf(!topologyKey, `${field}.topologyKey`, 'can not be empty'),
    ...validateString(`${field}.topologyKey`, topologyKey, qualifiedName),
  ];
}

function checkLabelKeys(
  field: string,
  keys: readonly string[],
  selector?: LabelSelector,
): FieldError[] {
  if (!selector)
    return forbiddenIf(
      keys.length > 0,
      field,
      'must not be specified when labelSelector is not set',
    );
  return each<string>((at, key) => validateString(at, key, qualifiedName))(field, keys);
}

/** The server has added these keys to the selector, so one that was there before is there twice. */
function checkSelectedTwice(
  field: string,
  keys: readonly string[],
  selector?: LabelSelector,
): FieldError[] {
  return each<string>((at, key) =>
    invalidIf(listKeys(selector).filter((other) => other === key).length > 1, at, key, selected),
  )(field, keys);
}

function listKeys({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): string[] {
  return [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)];
}

const podAffinity = fields<PodAffinity>({
  requiredDuringSchedulingIgnoredDuringExecution: each((field, term) => checkPodTerm(field, term)),
  preferredDuringSchedulingIgnoredDuringExecution: each(
    fields<WeightedPodAffinityTerm>({ weight, podAffinityTerm: checkPodTerm }),
  ),
});

/** What is wrong with the nodes and the neighbours that a Pod wants. */
export const checkAffinity = fields<Affinity>({
  nodeAffinity,
  podAffinity,
  podAntiAffinity: podAffinity,
});

const positive = between(1, Infinity, 'must be greater than zero');
const policy = choice('Honor', 'Ignore');

/** What is wrong with how a Pod wants to be spread. */
export function checkSpread(
  field: string,
  constraints: readonly TopologySpreadConstraint[] = [],
): FieldError[] {
  return constraints.flatMap((constraint, i) => {
    const at = `${field}[${i}]`;
    const {
      maxSkew = 0,
      topologyKey = '',
      whenUnsatisfiable: action = '',
      minDomains,
    } = constraint;
    const isRepeated = constraints
      .slice(i + 1)
      .some((other) => other.topologyKey === topologyKey && other.whenUnsatisfiable === action);
    const onlyStrict = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`;
    return [
      ...positive(`${at}.maxSkew`, maxSkew),
      ...requiredIf(!topologyKey, `${at}.topologyKey`, 'can not be empty'),
      ...validateEnum(`${at}.whenUnsatisfiable`, action, ['DoNotSchedule', 'ScheduleAnyway']),
      ...repeatedIf(
        isRepeated,
        `${at}.{topologyKey, whenUnsatisfiable}`,
        `{${topologyKey}, ${action}}`,
      ),
      ...positive(`${at}.minDomains`, minDomains),
      ...invalidIf(
        minDomains !== undefined && action !== 'DoNotSchedule',
        `${at}.minDomains`,
        minDomains,
        onlyStrict,
      ),
      ...spreadPods(at, constraint),
    ];
  });
}

const spreadPods = fields<TopologySpreadConstraint>({
  nodeAffinityPolicy: policy,
  nodeTaintsPolicy: policy,
  matchLabelKeys(field, keys = [], { labelSelector }) {
    const named = listKeys(labelSelector);
    return [
      ...checkLabelKeys(field, keys, labelSelector),
      ...each<string>((at, key) => invalidIf(named.includes(key), at, key, selected))(field, keys),
    ];
  },
  labelSelector: validateLabelSelector,
});
