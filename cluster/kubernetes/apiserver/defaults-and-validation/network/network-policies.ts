import type {
  FieldError,
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicySpec,
  ResourceStrategy,
} from 'course/kit';
import {
  forbiddenValue,
  invalidValue,
  requiredValue,
  validateEnum,
  validateString,
} from '#apimachinery';
import { validatePortNumber, validatePortNumberOrName } from '../fields/ports.ts';
import { validateLabelSelector } from '../fields/selectors.ts';
import { errorIf, validateEach, validateRequiredString } from '../fields/validators.ts';
import { cidr, contains, readNetwork } from './ip-addresses.ts';

/** Upstream: kubernetes pkg/apis/networking/v1/defaults.go and validation/validation.go, ValidateNetworkPolicySpec. */
export const networkPolicyStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({ ...object, spec: fillPolicy((object as NetworkPolicy).spec) }),
  validate(object) {
    const { podSelector, ingress, egress, policyTypes } = (object as NetworkPolicy).spec ?? {};
    return [
      ...validateLabelSelector('spec.podSelector', podSelector),
      ...validateEach('spec.ingress', ingress, (field, { ports, from }) => [
        ...validateEach(`${field}.ports`, ports, checkPort),
        ...validateEach(`${field}.from`, from, checkPeer),
      ]),
      ...validateEach('spec.egress', egress, (field, { ports, to }) => [
        ...validateEach(`${field}.ports`, ports, checkPort),
        ...validateEach(`${field}.to`, to, checkPeer),
      ]),
      ...checkTypes(policyTypes),
    ];
  },
};

/** A policy that names no types is about ingress, and about egress only if it has rules for it. */
function fillPolicy(spec: Partial<NetworkPolicySpec> = {}): NetworkPolicySpec {
  const { ingress, egress, policyTypes, ...rest } = spec;
  const usual = egress?.length ? ['Ingress', 'Egress'] : ['Ingress'];
  return {
    podSelector: {},
    ...rest,
    ...(ingress?.length ? { ingress: ingress.map(fillRule) } : {}),
    ...(egress?.length ? { egress: egress.map(fillRule) } : {}),
    policyTypes: policyTypes?.length ? policyTypes : usual,
  };
}

function fillRule<T extends { ports?: NetworkPolicyPort[] }>(rule: T): T {
  const ports = rule.ports?.map((port) => ({ protocol: 'TCP', ...port }));
  return { ...rule, ...(ports && { ports }) };
}

function checkTypes(types: readonly string[] = []): FieldError[] {
  const field = 'spec.policyTypes';
  if (types.length > 2)
    return [invalidValue(field, types, 'may not specify more than two policyTypes')];
  return validateEach(field, types, (at, type) => validateEnum(at, type, ['Ingress', 'Egress']));
}

function checkPort(field: string, { protocol, port, endPort }: NetworkPolicyPort): FieldError[] {
  return [
    ...validateEnum(`${field}.protocol`, protocol, ['TCP', 'UDP', 'SCTP']),
    ...(port === undefined ? [] : validatePortNumberOrName(`${field}.port`, port)),
    ...(endPort === undefined ? [] : checkEndPort(`${field}.endPort`, endPort, port)),
  ];
}

function checkEndPort(field: string, endPort: number, port?: number | string): FieldError[] {
  if (typeof port !== 'number') {
    const why = port === undefined ? 'not specified' : 'non-numeric';
    return [invalidValue(field, endPort, `may not be specified when \`port\` is ${why}`)];
  }
  return [
    ...errorIf(
      endPort < port,
      invalidValue(field, port, 'must be greater than or equal to `port`'),
    ),
    ...validatePortNumber(field, endPort),
  ];
}

function checkPeer(field: string, peer: NetworkPolicyPeer): FieldError[] {
  const { podSelector, namespaceSelector, ipBlock } = peer;
  const selects = podSelector ?? namespaceSelector;
  return [
    ...validateLabelSelector(`${field}.podSelector`, podSelector),
    ...validateLabelSelector(`${field}.namespaceSelector`, namespaceSelector),
    ...(ipBlock ? checkBlock(`${field}.ipBlock`, ipBlock) : []),
    ...errorIf(!selects && !ipBlock, requiredValue(field, 'must specify a peer')),
    ...errorIf(
      selects && ipBlock,
      forbiddenValue(field, 'may not specify both ipBlock and another peer'),
    ),
  ];
}

function checkBlock(field: string, block: IPBlock): FieldError[] {
  const outer = readNetwork(block.cidr ?? '');
  if (!outer) return validateRequiredString(`${field}.cidr`, block.cidr, cidr);
  return validateEach(`${field}.except`, block.except, (at, text) => {
    const inner = readNetwork(text);
    if (!inner) return validateString(at, text, cidr);
    const isInside = contains(outer, inner) && inner.prefix > outer.prefix;
    return errorIf(!isInside, invalidValue(at, text, 'must be a strict subset of `cidr`'));
  });
}
