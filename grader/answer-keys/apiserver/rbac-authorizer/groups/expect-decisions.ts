import type { RequestAttributes, RequestInfo, User } from 'course/kit';
import { expect } from 'vitest';
import { attachCalls } from '#suite';
import { createAuthorizer } from '../create-authorizer.ts';
import { formatCluster, formatRequest } from '../format-objects.ts';
import { attributesFor, type RbacObjects } from '../objects.ts';

/** Tells the learner that an assertion is about a decision's `allowed` field. */
export const allowedField = 'Compared: the allowed field that authorize returned';

/** Sends a user's requests to one authorizer, and checks whether each is allowed. */
export function expectDecisions(
  note: string,
  cluster: RbacObjects,
  user: User,
  ...cases: [RequestInfo, allowed: boolean, note?: string][]
): void {
  const authorizer = createAuthorizer(cluster);
  for (const [request, allowed, why = note] of cases) {
    const attributes = attributesFor(user, request);
    attachRequest(cluster, attributes);
    const decision = authorizer.authorize(attributes);
    const reason = decision.reason ? ` Your reason was \`${decision.reason}\`.` : '';
    expect(decision.allowed, `${why}.${reason} ${allowedField}`).toBe(allowed);
  }
}

/** Makes a failure show this request and everything in the listers, even what wasn't read. */
export function attachRequest(cluster: RbacObjects, attributes: RequestAttributes): void {
  attachCalls(() => [
    `authorize(user ${formatRequest(attributes, 'groups:')})\n${formatCluster(cluster).replace(/^(?=.)/gm, '  ')}`.trim(),
  ]);
}
