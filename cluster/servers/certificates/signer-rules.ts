import type {
  SigningRequest,
  SubjectName,
} from '../../kubernetes/objects/certificates/signing-request.ts';

/** For what a signer signs certificates. */
interface SignerRules {
  /** The usage that has to be there. */
  readonly purpose: 'client auth' | 'server auth';
  /** Only for nodes, with these other names. */
  readonly ofNodes?: { readonly names: readonly SubjectName['type'][] };
}

/** The signers that every cluster has. */
const signers: Readonly<Record<string, SignerRules>> = {
  'kubernetes.io/kube-apiserver-client': { purpose: 'client auth' },
  'kubernetes.io/kube-apiserver-client-kubelet': { purpose: 'client auth', ofNodes: { names: [] } },
  'kubernetes.io/kubelet-serving': { purpose: 'server auth', ofNodes: { names: ['DNS', 'IP'] } },
};

/**
 * Why a signer does not sign a request; undefined if the cluster has no such signer. Upstream: kubernetes
 * pkg/controller/certificates/signer/signer.go and pkg/apis/certificates/helpers.go.
 */
export function findObjections(
  signer: string,
  request: SigningRequest,
  usages: readonly string[],
): string[] | undefined {
  const rules = Object.hasOwn(signers, signer) ? signers[signer] : undefined;
  if (!rules) return undefined;
  const { purpose, ofNodes } = rules;
  const kind = purpose === 'client auth' ? 'client' : 'server';
  const possible = ['digital signature', 'key encipherment', purpose];
  return [
    ...usages
      .filter((usage) => !possible.includes(usage))
      .map((usage) => `invalid usage for ${kind} certificate: ${usage}`),
    ...(usages.includes(purpose)
      ? []
      : [`missing required usage for ${kind} certificate: ${purpose}`]),
    ...(ofNodes ? findObjectionsToNode(request, ofNodes.names) : []),
  ];
}

function findObjectionsToNode(
  { commonName, organizations, names }: SigningRequest,
  allowed: readonly SubjectName['type'][],
): string[] {
  const wrong = names.filter(({ type }) => !allowed.includes(type));
  return [
    ...(organizations.join() === 'system:nodes'
      ? []
      : ['subject organization is not system:nodes']),
    ...(commonName.startsWith('system:node:')
      ? []
      : ['subject common name does not begin with system:node:']),
    ...wrong.map(({ type }) => `${type} subjectAltNames are not allowed`),
    ...(allowed.length > 0 && names.length === 0 ? ['DNS or IP subjectAltName is required'] : []),
  ];
}
