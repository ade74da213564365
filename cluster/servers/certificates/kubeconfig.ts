import type { Certificates } from './certificates.ts';

export interface KubeconfigOptions {
  readonly port: number;
  /** Distinguishes the cluster from the user's other clusters. Defaults to `course`. */
  readonly name?: string | undefined;
  readonly certificates: Pick<Certificates, 'authority' | 'admin'>;
  /** A second user that authenticates with a token: `kubectl --user=ada`. */
  readonly user?: { readonly name: string; readonly token: string };
}

/**
 * Generates a kubeconfig whose context is named after the cluster and uses the admin's certificate.
 * Names are unique per cluster, because kubectl can merge several files. The result contains
 * secrets.
 */
export function formatKubeconfig({ port, name, certificates, user }: KubeconfigOptions): string {
  const { authority, admin } = certificates;
  const cluster = JSON.stringify(name || 'course');
  const adminName = JSON.stringify(name ? `${name}-admin` : 'admin');
  return `apiVersion: v1
kind: Config
current-context: ${cluster}
contexts:
- name: ${cluster}
  context:
    cluster: ${cluster}
    user: ${adminName}
clusters:
- name: ${cluster}
  cluster:
    server: https://127.0.0.1:${port}
    certificate-authority-data: ${toBase64(authority)}
users:
- name: ${adminName}
  user:
    client-certificate-data: ${toBase64(admin.certificate)}
    client-key-data: ${toBase64(admin.key)}
${user ? formatTokenUser(user) : ''}`;
}

function formatTokenUser({ name, token }: NonNullable<KubeconfigOptions['user']>): string {
  return `- name: ${JSON.stringify(name)}
  user:
    token: ${JSON.stringify(token)}
`;
}

function toBase64(text: string): string {
  return Buffer.from(text).toString('base64');
}
