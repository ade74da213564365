import { isObject } from 'course/kit';
import type { WebRequest, WebResponse } from './web-request.ts';

/** Indents JSON responses for browsers, curl and wget, and for requests with `?pretty=true`. */
export function prettyPrint(request: WebRequest, response: WebResponse): WebResponse {
  const { headers, body } = response;
  if (!isPrettyPrint(request) || headers['content-type'] !== 'application/json' || !body)
    return response;
  return { ...response, body: `${JSON.stringify(JSON.parse(body), putTypeFirst, 2)}\n` };
}

/** Upstream: apiserver pkg/endpoints/handlers/negotiation/negotiate.go, isPrettyPrint. */
function isPrettyPrint({ url, headers }: WebRequest): boolean {
  const [, pretty] = /[?&]pretty=(\w+)/.exec(url) ?? [];
  if (pretty) return /^(1|t|true)$/i.test(pretty);
  return /^(curl|Wget|Mozilla\/5\.0)/.test(headers['user-agent']?.[0] ?? '');
}

function putTypeFirst(_: string, value: unknown): unknown {
  if (!isObject(value) || !('metadata' in value)) return value;
  const { kind, apiVersion, metadata, ...rest } = value;
  return { kind, apiVersion, metadata, ...rest };
}
