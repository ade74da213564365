import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Page } from './site.ts';

/** Answers a question of the apiserver, an AdmissionReview or a ConversionReview, with what `judge` says. */
export async function answerReview<Asked extends { readonly uid: string }>(
  request: IncomingMessage,
  judge: (asked: Asked) => object | Promise<object>,
): Promise<Page> {
  const { apiVersion, kind, request: asked } = readReview(await text(request));
  if (!asked) return { status: 400, body: 'Request could not be decoded: it is not a review\n' };
  const response = { uid: asked.uid, ...(await judge(asked as Asked)) };
  return { type: 'application/json', body: JSON.stringify({ apiVersion, kind, response }) };
}

function readReview(body: string): {
  apiVersion?: string;
  kind?: string;
  request?: { uid: string };
} {
  try {
    return JSON.parse(body) ?? {};
  } catch {
    return {};
  }
}
