import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import type { Page } from './site.ts';

/**
 * Handles an AdmissionReview or ConversionReview from the apiserver, and responds with the result
 * of `evaluate`.
 */
export async function handleReview<Review extends { readonly uid: string }>(
  request: IncomingMessage,
  evaluate: (review: Review) => object | Promise<object>,
): Promise<Page> {
  const { apiVersion, kind, request: review } = parseReview(await text(request));
  if (!review) return { status: 400, body: 'Request could not be decoded: it is not a review\n' };
  const response = { uid: review.uid, ...(await evaluate(review as Review)) };
  return { type: 'application/json', body: JSON.stringify({ apiVersion, kind, response }) };
}

function parseReview(body: string): {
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
