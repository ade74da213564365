import type {
  SigningRequest,
  SubjectName,
} from '../../kubernetes/objects/certificates/signing-request.ts';

/** The restrictions on what a signer will sign. */
interface SignerRules {
  /** The required usage. */
  readonly purpose: 'client auth' | 'server auth';
  /** If set, only nodes may use the signer, and only with these types of subjectAltName. */
  readonly nodesOnly?: { readonly names: readonly SubjectName['type'][] };
}

/** The built-in signers. */
const signers: Readonly<Record<string, SignerRules>> = {
  'kubernetes.io/kube-apiserver-client': { purpose: 'client auth' },
  'kubernetes.io/kube-apiserver-client-kubelet': {
    purpose: 'client auth',
    nodesOnly: { names: [] },
  },
  'kubernetes.io/kubelet-serving': { purpose: 'server auth', nodesOnly: { names: ['DNS', 'IP'] } },
};

/**
 * Lists the reasons why a signer rejects a request, or returns undefined if it isn't a built-in
 * signer. Upstream: kubernetes pkg/controller/certificates/signer/signer.go and
 * pkg/apis/certificates/helpers.go.
 */
export function validateSigningRequest(
  signer: string,
  request: SigningRequest,
  usages: readonly string[],
): string[] | undefined {
  const rules = Object.hasOwn(signers, signer) ? signers[signer] : undefined;
  if (!rules) return undefined;
  const { purpose, nodesOnly } = rules;
  const kind = purpose === 'client auth' ? 'client' : 'server';
  const allowedUsages = ['digital signature', 'key encipherment', purpose];
  return [
    ...usages
      .filter((usage) => !allowedUsages.includes(usage))
      .map((usage) => `invalid usage for ${kind} certificate: ${usage}`),
    ...(usages.includes(purpose)
      ? []
      : [`missing required usage for ${kind} certificate: ${purpose}`]),
    ...(nodesOnly ? validateNodeRequest(request, nodesOnly.names) : []),
  ];
}

function validateNodeRequest(
  { commonName, organizations, names }: SigningRequest,
  allowed: readonly SubjectName['type'][],
): string[] {
  const disallowed = names.filter(({ type }) => !allowed.includes(type));
  return [
    ...(organizations.join() === 'system:nodes'
      ? []
      : ['subject organization is not system:nodes']),
    ...(commonName.startsWith('system:node:')
      ? []
      : ['subject common name does not begin with system:node:']),
    ...disallowed.map(({ type }) => `${type} subjectAltNames are not allowed`),
    ...(allowed.length > 0 && names.length === 0 ? ['DNS or IP subjectAltName is required'] : []),
  ];
}
