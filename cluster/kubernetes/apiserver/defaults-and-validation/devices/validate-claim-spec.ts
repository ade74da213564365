// Upstream: kubernetes pkg/apis/resource/validation/validation.go, validateDeviceClaim.

import type {
  DeviceClaim,
  DeviceConstraint,
  DeviceRequest,
  FieldError,
  Toleration,
} from 'course/kit';
import { requiredValue, validateString } from '#apimachinery';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import {
  enumOf,
  fields,
  optionalString,
  type Rule,
  type Rules,
  required,
  validString,
} from '../fields/rules.ts';
import { dnsLabel, dnsSubdomain, labelValue, qualifiedName } from '../fields/text-formats.ts';
import { invalidIf, requiredIf } from '../fields/validators.ts';
import type { RequestWithAlphaFields } from './default-claim.ts';
import { attributeName, listOf, maxEntries, opaque, positive, setOf } from './device-fields.ts';
import { deviceSelectors } from './validate-selectors.ts';

type Subrequest = RequestWithAlphaFields & { name: string };
/** The real apiserver keeps `distinctAttribute`, even though it's alpha. */
type Constraint = DeviceConstraint & { distinctAttribute?: string };
type Configuration = NonNullable<DeviceClaim['config']>[number];

const maxSubrequests = 8;
const maxTolerations = 16;

/** Validates the `devices` of a ResourceClaim or a ResourceClaimTemplate. */
export function validateDeviceClaim(
  path: string,
  claim: DeviceClaim,
  compiler: ExpressionCompiler,
): FieldError[] {
  const requests = setOf<string>(requestReference(claim));
  return fields<DeviceClaim>({
    requests: setOf(deviceRequest(compiler), maxEntries, 'name'),
    constraints: listOf<Constraint>((entryPath, constraint) => [
      ...requests(`${entryPath}.requests`, constraint.requests),
      ...validateConstraintAttribute(entryPath, constraint),
    ]),
    config: listOf(fields<Configuration>({ requests, opaque })),
  })(path, claim);
}

/** Creates the rule for a reference to one of a claim's requests: `gpu`, or `gpu/large`. */
export function requestReference({ requests = [] }: DeviceClaim): Rule<string | undefined> {
  const detail =
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";
  const names = new Set(
    requests.flatMap(({ name = '', firstAvailable = [] }) => [
      name,
      ...firstAvailable.map((each) => `${name}/${each.name}`),
    ]),
  );
  return (path, name = '') => [
    ...name.split('/').flatMap((part) => validateString(path, part, dnsLabel)),
    ...invalidIf(!names.has(name), path, name, detail),
  ];
}

function deviceRequest(compiler: ExpressionCompiler): Rule<DeviceRequest> {
  const detail = 'exactly one of `exactly` or `firstAvailable` is required';
  const name = validString(dnsLabel);
  const rules = exactRequestRules(compiler);
  const validateFields = fields<DeviceRequest>({
    name,
    firstAvailable: setOf<Subrequest>(
      fields<Subrequest>({ name, ...rules }),
      maxSubrequests,
      'name',
    ),
    exactly: fields(rules),
  });
  return (path, request) => {
    const count = [request.exactly, request.firstAvailable?.length].filter(Boolean).length;
    return [
      ...validateFields(path, request),
      ...requiredIf(count === 0, path, detail),
      ...invalidIf(count > 1, path, null, `${detail}, but multiple fields are set`),
    ];
  };
}

function exactRequestRules(compiler: ExpressionCompiler): Rules<RequestWithAlphaFields> {
  return {
    deviceClassName: required(validString(dnsSubdomain)),
    selectors: deviceSelectors(compiler),
    allocationMode: enumOf('All', 'ExactCount'),
    count(path, count, { allocationMode }) {
      if (allocationMode === 'ExactCount') return positive(path, count);
      const detail = "must not be specified when allocationMode is 'All'";
      return invalidIf(allocationMode === 'All' && count, path, count, detail);
    },
    tolerations: listOf(toleration, maxTolerations),
  };
}

const toleration = fields<Toleration>({
  key: optionalString(qualifiedName),
  operator: enumOf('Equal', 'Exists'),
  value: (path, value, { operator }) =>
    operator === 'Exists'
      ? invalidIf(value, path, value, 'must be empty for operator `Exists`')
      : optionalString(labelValue)(path, value),
  effect: enumOf('NoExecute', 'NoSchedule'),
});

function validateConstraintAttribute(path: string, constraint: Constraint): FieldError[] {
  const field = (['matchAttribute', 'distinctAttribute'] as const).find(
    (each) => each in constraint,
  );
  if (!field) return [requiredValue(`${path}.matchAttribute`)];
  const name = constraint[field];
  return [
    ...attributeName(`${path}.${field}`, name),
    ...invalidIf(name && !name.includes('/'), `${path}.${field}`, name, 'must include a domain'),
  ];
}
