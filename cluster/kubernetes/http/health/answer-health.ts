import { answerText } from '../answers.ts';
import type { WebAnswer } from '../web-request.ts';

/** The programs of the control plane besides the apiserver, each with what is wrong with it; '' for nothing. */
export type Health = Readonly<Record<string, string>>;

/** `/healthz`, `/livez`, `/readyz`, or one check below them; undefined for other paths. Upstream: apiserver pkg/server/healthz/healthz.go. */
export function answerHealth(url: string, health: () => Health): WebAnswer | undefined {
  const { pathname, searchParams: query } = new URL(url, 'http://apiserver');
  const [, page, only] = /^\/(healthz|livez|readyz)(?:\/(.*))?$/.exec(pathname) ?? [];
  if (!page) return undefined;
  const members = Object.entries(health()).filter(([name]) => name.startsWith('etcd'));
  const etcd = members.filter(([, problem]) => !problem).length > members.length / 2;
  const ofReadiness = page === 'readyz' && { 'etcd-readiness': etcd, shutdown: true };
  const all = Object.entries({ ping: true, log: true, etcd, ...ofReadiness });
  const checks = all.filter(([name]) => !only || name === only);
  if (checks.length === 0) return undefined;
  const lines = checks.map(([name, isWell]) => {
    if (query.getAll('exclude').includes(name)) return `[+]${name} excluded: ok\n`;
    return isWell ? `[+]${name} ok\n` : `[-]${name} failed: reason withheld\n`;
  });
  if (lines.some((line) => line.startsWith('[-]')))
    return answerText(`${lines.join('')}${page} check failed\n`, 500);
  return answerText(
    query.has('verbose') && !only ? `${lines.join('')}${page} check passed\n` : 'ok',
  );
}

/** Of a control plane that nobody looks at. */
export const allWell: Health = { scheduler: '', 'controller-manager': '', 'etcd-0': '' };
