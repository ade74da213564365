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
import { keyOfReview } from './admission-review.ts';

/** What webhooks are reached with. */
export interface CallSurroundings {
  readonly calls: Pick<ExternalCalls, 'getResponse'>;
  readonly services: Pick<Lister<Service>, 'get'>;
  readonly newUid: () => string;
}

/** A question to a webhook. `known` is all by which it is told from others: chance and time are not in it. */
export interface Question {
  readonly name: string;
  readonly clientConfig: Webhook['clientConfig'];
  readonly timeoutSeconds: number;
  readonly known: object;
  readonly body: (uid: string) => object;
  /** Hears the answer as it came, also that there is none. */
  readonly hear?: (answer: ExternalResponse) => void;
}

/** The body of a webhook's answer, and the uid that it must repeat. Throws NoAnswerError, and ApiError 504 if it is not there yet. */
export function callWebhook(
  { name, clientConfig, timeoutSeconds, known, body, hear }: Question,
  { calls, services, newUid }: CallSurroundings,
): { readonly uid: string; readonly body: string } {
  const place = findPlace(clientConfig, services);
  const uid = newUid();
  const { caBundle } = clientConfig;
  const call = {
    key: keyOfReview(`${name} ${place.url}`, known),
    uid,
    ...place,
    ...(caBundle && { authority: utf8(fromBase64(caBundle)) }),
    body: JSON.stringify(body(uid)),
    timeoutMs: timeoutSeconds * 1000,
  };
  return calls.getResponse(call, hear);
}

/** Where the webhook is. Throws NoAnswerError if its Service is not there. */
function findPlace(
  { url, service }: Webhook['clientConfig'],
  services: CallSurroundings['services'],
): Pick<ExternalCall, 'url' | 'service'> {
  if (!service) {
    if (!url) throw new ApiError({ code: 500, message: 'the webhook has neither url nor service' });
    return { url };
  }
  const { namespace, name, path = '', port = 443 } = service;
  const address = services.get(namespace, name)?.spec?.clusterIP;
  if (!address) throw new NoAnswerError(`service ${JSON.stringify(name)} not found`);
  const start = path.startsWith('/') || path === '' ? path : `/${path}`;
  return { url: `https://${name}.${namespace}.svc:${port}${start}`, service: { address, port } };
}
