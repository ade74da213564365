import { isObject } from 'course/kit';
import type { WebAnswer, WebRequest } from './web-request.ts';

/** Answers of JSON have lines and indents for browsers, curl and wget, and for those who ask with `?pretty=true`. */
export function printForPeople(request: WebRequest, answer: WebAnswer): WebAnswer {
  const { headers, body } = answer;
  if (!isRead(request) || headers['content-type'] !== 'application/json' || !body) return answer;
  return { ...answer, body: `${JSON.stringify(JSON.parse(body), beginWithType, 2)}\n` };
}

/** Upstream: apiserver pkg/endpoints/handlers/negotiation/negotiate.go, isPrettyPrint. */
function isRead({ url, headers }: WebRequest): boolean {
  const [, asked] = /[?&]pretty=(\w+)/.exec(url) ?? [];
  if (asked) return /^(1|t|true)$/i.test(asked);
  return /^(curl|Wget|Mozilla\/5\.0)/.test(headers['user-agent']?.[0] ?? '');
}

function beginWithType(_: string, value: unknown): unknown {
  if (!isObject(value) || !('metadata' in value)) return value;
  const { kind, apiVersion, metadata, ...rest } = value;
  return { kind, apiVersion, metadata, ...rest };
}
