import {
  ApiError,
  fromBase64,
  type Lister,
  NoAnswerError,
  type Service,
  utf8,
  type Webhook,
} from 'course/kit';
import type { ExternalCall, ExternalCalls, ExternalResponse } from '../external-calls.ts';
import { getReviewKey } from './admission-review.ts';

/** The dependencies for calling webhooks. */
export interface WebhookCallContext {
  readonly calls: Pick<ExternalCalls, 'getResponse'>;
  readonly services: Pick<Lister<Service>, 'get'>;
  readonly newUid: () => string;
}

/**
 * A request to a webhook. `keyData` identifies it across replays, so it must not depend on
 * randomness or the clock.
 */
export interface WebhookRequest {
  readonly name: string;
  readonly clientConfig: Webhook['clientConfig'];
  readonly timeoutSeconds: number;
  readonly keyData: object;
  readonly body: (uid: string) => object;
  /** Called with the raw result of the call, even if it failed. */
  readonly onResponse?: (response: ExternalResponse) => void;
}

/**
 * Returns the body of a webhook's response and the uid that it must echo. Throws NoAnswerError if
 * the call failed, or ApiError 504 if it's still pending.
 */
export function callWebhook(
  { name, clientConfig, timeoutSeconds, keyData, body, onResponse }: WebhookRequest,
  { calls, services, newUid }: WebhookCallContext,
): { readonly uid: string; readonly body: string } {
  const endpoint = resolveEndpoint(clientConfig, services);
  const uid = newUid();
  const { caBundle } = clientConfig;
  const call = {
    key: getReviewKey(`${name} ${endpoint.url}`, keyData),
    uid,
    ...endpoint,
    ...(caBundle && { authority: utf8(fromBase64(caBundle)) }),
    body: JSON.stringify(body(uid)),
    timeoutMs: timeoutSeconds * 1000,
  };
  return calls.getResponse(call, onResponse);
}

/** Resolves a webhook's URL and address. Throws NoAnswerError if its Service doesn't exist. */
function resolveEndpoint(
  { url, service }: Webhook['clientConfig'],
  services: WebhookCallContext['services'],
): Pick<ExternalCall, 'url' | 'service'> {
  if (!service) {
    if (!url) throw new ApiError({ code: 500, message: 'the webhook has neither url nor service' });
    return { url };
  }
  const { namespace, name, path = '', port = 443 } = service;
  const address = services.get(namespace, name)?.spec?.clusterIP;
  if (!address) throw new NoAnswerError(`service ${JSON.stringify(name)} not found`);
  const absolutePath = path.startsWith('/') || path === '' ? path : `/${path}`;
  return {
    url: `https://${name}.${namespace}.svc:${port}${absolutePath}`,
    service: { address, port },
  };
}
