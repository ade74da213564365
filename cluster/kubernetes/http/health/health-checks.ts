import { textResponse } from '../responses.ts';
import type { WebResponse } from '../web-request.ts';

/**
 * Maps each control plane component except the apiserver to its current problem, or to '' if it's
 * healthy.
 */
export type Health = Readonly<Record<string, string>>;

/**
 * Serves `/healthz`, `/livez`, `/readyz` and the individual checks under them. Returns undefined
 * for other paths.
 * Upstream: apiserver pkg/server/healthz/healthz.go.
 */
export function handleHealthCheck(url: string, health: () => Health): WebResponse | undefined {
  const { pathname, searchParams: query } = new URL(url, 'http://apiserver');
  const [, endpoint, checkName] = /^\/(healthz|livez|readyz)(?:\/(.*))?$/.exec(pathname) ?? [];
  if (!endpoint) return undefined;
  const members = Object.entries(health()).filter(([name]) => name.startsWith('etcd'));
  const etcd = members.filter(([, problem]) => !problem).length > members.length / 2;
  const readinessChecks = endpoint === 'readyz' && { 'etcd-readiness': etcd, shutdown: true };
  const allChecks = Object.entries({ ping: true, log: true, etcd, ...readinessChecks });
  const checks = allChecks.filter(([name]) => !checkName || name === checkName);
  if (checks.length === 0) return undefined;
  const lines = checks.map(([name, isHealthy]) => {
    if (query.getAll('exclude').includes(name)) return `[+]${name} excluded: ok\n`;
    return isHealthy ? `[+]${name} ok\n` : `[-]${name} failed: reason withheld\n`;
  });
  if (lines.some((line) => line.startsWith('[-]')))
    return textResponse(`${lines.join('')}${endpoint} check failed\n`, 500);
  return textResponse(
    query.has('verbose') && !checkName ? `${lines.join('')}${endpoint} check passed\n` : 'ok',
  );
}

/** The default for a control plane whose health isn't monitored. */
export const allHealthy: Health = { scheduler: '', 'controller-manager': '', 'etcd-0': '' };
