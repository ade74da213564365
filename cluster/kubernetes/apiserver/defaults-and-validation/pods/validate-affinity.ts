// Validation of affinity and topology spread constraints. A rule is a function from a field path
// and a value to errors. `fields` builds one for an object, and `each` for a list.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, validateAffinity and
// validateTopologySpreadConstraints.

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
import {
  between,
  each,
  enumOf,
  fields,
  optionalString,
  type Rule,
  required,
} from '../fields/rules.ts';
import {
  setOperators,
  validateLabelSelector,
  validateOperator,
  whenOperator,
} from '../fields/selectors.ts';
import { dnsLabel, dnsSubdomain, labelValue, qualifiedName } from '../fields/text-formats.ts';
import {
  duplicateIf,
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateEach,
} from '../fields/validators.ts';

const duplicateKeyMessage = 'exists in both matchLabelKeys and labelSelector';
const oneValue: Rule<number> = (path, count) =>
  requiredIf(count !== 1, path, `must be specified single value ${whenOperator} 'Lt' or 'Gt'`);
const oneNodeName: Rule<number> = (path, count) =>
  requiredIf(
    count !== 1,
    path,
    `must be only one value ${whenOperator} 'In' or 'NotIn' for node field selector`,
  );

/** The rule for how many values each operator takes. */
const labelOperators = { ...setOperators, Gt: oneValue, Lt: oneValue };
const fieldOperators = { In: oneNodeName, NotIn: oneNodeName };

const nodeTerm = fields<NodeSelectorTerm>({
  matchExpressions: each((path, requirement) => [
    ...validateOperator(path, requirement, labelOperators),
    ...validateString(`${path}.key`, requirement.key ?? '', qualifiedName),
  ]),
  matchFields: each((path, requirement) => [
    ...validateOperator(path, requirement, fieldOperators),
    ...(requirement.key === 'metadata.name'
      ? validateEach(`${path}.values`, requirement.values, (itemPath, name) =>
          validateString(itemPath, name, dnsSubdomain),
        )
      : [invalidValue(`${path}.key`, requirement.key ?? '', 'not a valid field selector key')]),
  ]),
});

const weight: Rule<number | undefined> = (path, value = 0) =>
  between(1, 100, 'must be in the range 1-100')(path, value);

/** Invalid label values are only rejected in required terms, not preferred ones. */
const termValues = fields<NodeSelectorTerm>({
  matchExpressions: each(
    fields<NodeSelectorRequirement>({ values: each(optionalString(labelValue)) }),
  ),
});

export const validateNodeSelector = fields<NodeSelector>({
  nodeSelectorTerms: required(
    each<NodeSelectorTerm>((path, term) => [...nodeTerm(path, term), ...termValues(path, term)]),
    'must have at least one node selector term',
  ),
});

const nodeAffinity = fields<NodeAffinity>({
  requiredDuringSchedulingIgnoredDuringExecution: validateNodeSelector,
  preferredDuringSchedulingIgnoredDuringExecution: each(
    fields<PreferredSchedulingTerm>({ weight, preference: nodeTerm }),
  ),
});

function validatePodAffinityTerm(path: string, term: Partial<PodAffinityTerm> = {}): FieldError[] {
  const {
    labelSelector,
    namespaces = [],
    topologyKey = '',
    matchLabelKeys = [],
    mismatchLabelKeys = [],
  } = term;
  return [
    ...validateLabelSelector(`${path}.labelSelector`, labelSelector),
    ...validateLabelSelector(`${path}.namespaceSelector`, term.namespaceSelector),
    ...namespaces.flatMap((name) => validateString(`${path}.namespace`, name, dnsLabel)),
    ...validateLabelKeys(`${path}.matchLabelKeys`, matchLabelKeys, labelSelector),
    ...validateLabelKeys(`${path}.mismatchLabelKeys`, mismatchLabelKeys, labelSelector),
    ...validateKeysNotInSelector(path, matchLabelKeys, labelSelector),
    ...validateEach(`${path}.matchLabelKeys`, matchLabelKeys, (itemPath, key) =>
      invalidIf(
        mismatchLabelKeys.includes(key),
        itemPath,
        key,
        'exists in both matchLabelKeys and mismatchLabelKeys',
      ),
    ),
    ...requiredIf(!topologyKey, `${path}.topologyKey`, 'can not be empty'),
    ...validateString(`${path}.topologyKey`, topologyKey, qualifiedName),
  ];
}

function validateLabelKeys(
  path: string,
  keys: readonly string[],
  selector?: LabelSelector,
): FieldError[] {
  if (!selector)
    return forbiddenIf(
      keys.length > 0,
      path,
      'must not be specified when labelSelector is not set',
    );
  return validateEach(path, keys, (itemPath, key) => validateString(itemPath, key, qualifiedName));
}

/**
 * The apiserver has already merged these keys into the selector, so a key that the user also put
 * there appears twice.
 */
function validateKeysNotInSelector(
  path: string,
  keys: readonly string[],
  selector?: LabelSelector,
): FieldError[] {
  return validateEach(path, keys, (itemPath, key) =>
    invalidIf(
      listKeys(selector).filter((other) => other === key).length > 1,
      itemPath,
      key,
      duplicateKeyMessage,
    ),
  );
}

function listKeys({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): string[] {
  return [...Object.keys(matchLabels), ...matchExpressions.map(({ key }) => key)];
}

const podAffinity = fields<PodAffinity>({
  requiredDuringSchedulingIgnoredDuringExecution: each((path, term) =>
    validatePodAffinityTerm(path, term),
  ),
  preferredDuringSchedulingIgnoredDuringExecution: each(
    fields<WeightedPodAffinityTerm>({ weight, podAffinityTerm: validatePodAffinityTerm }),
  ),
});

/** Validates a Pod's node affinity, Pod affinity and Pod anti-affinity. */
export const validateAffinity = fields<Affinity>({
  nodeAffinity,
  podAffinity,
  podAntiAffinity: podAffinity,
});

const positive = between(1, Infinity, 'must be greater than zero');
const inclusionPolicy = enumOf('Honor', 'Ignore');

export function validateTopologySpreadConstraints(
  path: string,
  constraints: readonly TopologySpreadConstraint[] = [],
): FieldError[] {
  return constraints.flatMap((constraint, i) => {
    const itemPath = `${path}[${i}]`;
    const {
      maxSkew = 0,
      topologyKey = '',
      whenUnsatisfiable: action = '',
      minDomains,
    } = constraint;
    const isDuplicate = constraints
      .slice(i + 1)
      .some((other) => other.topologyKey === topologyKey && other.whenUnsatisfiable === action);
    const minDomainsMessage = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${action}`;
    return [
      ...positive(`${itemPath}.maxSkew`, maxSkew),
      ...requiredIf(!topologyKey, `${itemPath}.topologyKey`, 'can not be empty'),
      ...validateEnum(`${itemPath}.whenUnsatisfiable`, action, ['DoNotSchedule', 'ScheduleAnyway']),
      ...duplicateIf(
        isDuplicate,
        `${itemPath}.{topologyKey, whenUnsatisfiable}`,
        `{${topologyKey}, ${action}}`,
      ),
      ...positive(`${itemPath}.minDomains`, minDomains),
      ...invalidIf(
        minDomains !== undefined && action !== 'DoNotSchedule',
        `${itemPath}.minDomains`,
        minDomains,
        minDomainsMessage,
      ),
      ...validateSpreadSelection(itemPath, constraint),
      ...validateKeysNotInSelector(
        itemPath,
        constraint.matchLabelKeys ?? [],
        constraint.labelSelector,
      ),
    ];
  });
}

const validateSpreadSelection = fields<TopologySpreadConstraint>({
  nodeAffinityPolicy: inclusionPolicy,
  nodeTaintsPolicy: inclusionPolicy,
  matchLabelKeys: (path, keys = [], { labelSelector }) =>
    validateLabelKeys(path, keys, labelSelector),
  labelSelector: validateLabelSelector,
});
