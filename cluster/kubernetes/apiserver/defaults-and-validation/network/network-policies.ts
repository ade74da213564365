import type {
  FieldError,
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicySpec,
  ResourceStrategy,
} from 'course/kit';
import { invalidValue, validateEnum, validateString } from '#apimachinery';
import { validatePortNumber, validatePortNumberOrName } from '../fields/ports.ts';
import { validateLabelSelector } from '../fields/selectors.ts';
import {
  forbiddenIf,
  invalidIf,
  requiredIf,
  validateEach,
  validateRequiredString,
} from '../fields/validators.ts';
import { cidr, contains, parseNetwork } from './ip-addresses.ts';

/**
 * The strategy for NetworkPolicies.
 * Upstream: kubernetes pkg/apis/networking/v1/defaults.go and validation/validation.go,
 * ValidateNetworkPolicySpec.
 */
export const networkPolicyStrategy: Partial<ResourceStrategy> = {
  default: (object) => ({ ...object, spec: defaultPolicySpec((object as NetworkPolicy).spec) }),
  validate(object) {
    const { podSelector, ingress, egress, policyTypes } = (object as NetworkPolicy).spec ?? {};
    return [
      ...validateLabelSelector('spec.podSelector', podSelector),
      ...validateEach('spec.ingress', ingress, (path, { ports, from }) => [
        ...validateEach(`${path}.ports`, ports, validatePolicyPort),
        ...validateEach(`${path}.from`, from, validatePeer),
      ]),
      ...validateEach('spec.egress', egress, (path, { ports, to }) => [
        ...validateEach(`${path}.ports`, ports, validatePolicyPort),
        ...validateEach(`${path}.to`, to, validatePeer),
      ]),
      ...validatePolicyTypes(policyTypes),
    ];
  },
};

/** `policyTypes` defaults to Ingress, plus Egress if the policy has egress rules. */
function defaultPolicySpec(spec: Partial<NetworkPolicySpec> = {}): NetworkPolicySpec {
  const { ingress, egress, policyTypes, ...rest } = spec;
  const defaultTypes = egress?.length ? ['Ingress', 'Egress'] : ['Ingress'];
  return {
    podSelector: {},
    ...rest,
    ...(ingress?.length ? { ingress: ingress.map(defaultRule) } : {}),
    ...(egress?.length ? { egress: egress.map(defaultRule) } : {}),
    policyTypes: policyTypes?.length ? policyTypes : defaultTypes,
  };
}

function defaultRule<T extends { ports?: NetworkPolicyPort[] }>(rule: T): T {
  const ports = rule.ports?.map((port) => ({ protocol: 'TCP', ...port }));
  return { ...rule, ...(ports && { ports }) };
}

function validatePolicyTypes(types: readonly string[] = []): FieldError[] {
  const path = 'spec.policyTypes';
  if (types.length > 2)
    return [invalidValue(path, types, 'may not specify more than two policyTypes')];
  return validateEach(path, types, (itemPath, type) =>
    validateEnum(itemPath, type, ['Ingress', 'Egress']),
  );
}

function validatePolicyPort(
  path: string,
  { protocol, port, endPort }: NetworkPolicyPort,
): FieldError[] {
  return [
    ...validateEnum(`${path}.protocol`, protocol, ['TCP', 'UDP', 'SCTP']),
    ...(port === undefined ? [] : validatePortNumberOrName(`${path}.port`, port)),
    ...(endPort === undefined ? [] : validateEndPort(`${path}.endPort`, endPort, port)),
  ];
}

function validateEndPort(path: string, endPort: number, port?: number | string): FieldError[] {
  if (typeof port !== 'number') {
    const reason = port === undefined ? 'not specified' : 'non-numeric';
    return [invalidValue(path, endPort, `may not be specified when \`port\` is ${reason}`)];
  }
  return [
    ...invalidIf(endPort < port, path, port, 'must be greater than or equal to `port`'),
    ...validatePortNumber(path, endPort),
  ];
}

function validatePeer(path: string, peer: NetworkPolicyPeer): FieldError[] {
  const { podSelector, namespaceSelector, ipBlock } = peer;
  const hasSelector = podSelector ?? namespaceSelector;
  return [
    ...validateLabelSelector(`${path}.podSelector`, podSelector),
    ...validateLabelSelector(`${path}.namespaceSelector`, namespaceSelector),
    ...(ipBlock ? validateIpBlock(`${path}.ipBlock`, ipBlock) : []),
    ...requiredIf(!hasSelector && !ipBlock, path, 'must specify a peer'),
    ...forbiddenIf(hasSelector && ipBlock, path, 'may not specify both ipBlock and another peer'),
  ];
}

function validateIpBlock(path: string, block: IPBlock): FieldError[] {
  const outer = parseNetwork(block.cidr ?? '');
  if (!outer) return validateRequiredString(`${path}.cidr`, block.cidr, cidr);
  return validateEach(`${path}.except`, block.except, (itemPath, text) => {
    const inner = parseNetwork(text);
    if (!inner) return validateString(itemPath, text, cidr);
    const isInside = contains(outer, inner) && inner.prefix > outer.prefix;
    return invalidIf(!isInside, itemPath, text, 'must be a strict subset of `cidr`');
  });
}
