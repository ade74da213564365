import { readAccountFile } from './call-api.ts';
import type { ProgramIo } from './program-io.ts';

const pauseMs = 3000;
const timeoutMs = 10_000;

/**
 * Sends four requests in every round, then logs its token's claims and the status codes. With
 * `RELEASE=2`, it forgets the selector for the Jobs. The `cloakroom` goal reads its log.
 */
export async function runBot(io: ProgramIo): Promise<never> {
  const selector = io.env.RELEASE === '2' ? '' : '?labelSelector=done';
  for (let round = 1; ; round++) {
    const results = await Promise.all([
      send(io, 'PATCH', '/apis/apps/v1/namespaces/cloakroom/deployments/rail/scale'),
      send(io, 'DELETE', `/apis/batch/v1/namespaces/cloakroom/jobs${selector}`),
      send(
        io,
        'GET',
        '/api/v1/namespaces/cloakroom/configmaps?watch=1&timeoutSeconds=1&fieldSelector=metadata.name=tickets',
      ),
      send(io, 'GET', '/api/v1/namespaces/lost-property/pods?watch=false'),
    ]);
    io.log([`Round ${round}, with this token:`, ...formatClaims(), ...results].join('\n'));
    await io.sleep(pauseMs);
  }
}

/** Leaves out the message of a 403, which would spell out the missing rule. */
async function send(
  { callApi }: ProgramIo,
  method: 'GET' | 'PATCH' | 'DELETE',
  url: string,
): Promise<string> {
  const options = { timeoutMs, ...(method === 'PATCH' && { body: { spec: { replicas: 1 } } }) };
  try {
    await callApi(method, url, options);
    return `200 ${method} ${url}`;
  } catch (error) {
    const [, status = '---', reason] = /^(?:(\d{3}) )?(.*)/.exec((error as Error).message)!;
    const isDenied = status === '401' || status === '403';
    return `${status} ${method} ${url}${isDenied ? '' : ` (${reason})`}`;
  }
}

function formatClaims(): string[] {
  try {
    const payload = readAccountFile('token').split('.')[1] ?? '';
    const claims = JSON.parse(Buffer.from(payload, 'base64url').toString());
    const { iss, aud, sub } = claims;
    const shown = { iss, aud, sub, pod: claims['kubernetes.io']?.pod?.name };
    return Object.entries(shown).map(([name, value]) => `  ${name}: ${value ?? 'none'}`);
  } catch {
    return ['  unreadable'];
  }
}
