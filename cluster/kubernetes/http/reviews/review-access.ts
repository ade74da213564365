import {
  badRequest,
  type RequestAttributes,
  type SubjectAccessReview,
  type SubjectAccessReviewSpec,
  type SubjectRulesReviewStatus,
  type Unstructured,
  type User,
} from 'course/kit';
import { answerObject } from '../answers.ts';
import type { ApiCall } from '../api-call.ts';
import { readSentObject } from '../bodies.ts';
import type { WebAnswer } from '../web-request.ts';

type Review = Unstructured & SubjectAccessReview;

/** May I? `kubectl auth can-i`. */
export function reviewOwnAccess(call: ApiCall): WebAnswer {
  const review = readSentObject(call).object as Review;
  return answerReview(call, review, call.user);
}

/** May somebody else? Settled by kubernetes pkg/registry/authorization/subjectaccessreview/rest.go. */
export function reviewAccess(call: ApiCall): WebAnswer {
  const review = readSentObject(call).object as Review;
  const { user = '', uid = '', groups = [], extra = {}, resourceAttributes } = review.spec ?? {};
  if (user === '' && groups.length === 0)
    throw badRequest('spec.user: Required value: at least one of user or group must be specified');
  const { namespace } = call.info;
  if (namespace && resourceAttributes?.namespace !== namespace)
    throw badRequest(`spec.resourceAttributes.namespace must match namespace: ${namespace}`);
  return answerReview(call, review, { name: user, uid, groups, extra: extra as User['extra'] });
}

function answerReview(call: ApiCall, review: Review, user: User): WebAnswer {
  const { resourceAttributes, nonResourceAttributes } = review.spec ?? {};
  if (!resourceAttributes === !nonResourceAttributes)
    throw badRequest(
      'spec.resourceAttributes: Invalid value: exactly one of nonResourceAttributes or resourceAttributes must be specified',
    );
  const { allowed, reason } = call.door.guards.authorize(describeWish(review.spec, user));
  const { kind, apiVersion } = call.resource;
  const status = { allowed, ...(reason && { reason }) };
  return answerObject({ ...review, kind, apiVersion, metadata: {}, status }, 201);
}

function describeWish(spec: SubjectAccessReviewSpec, user: User): RequestAttributes {
  const { resourceAttributes: wanted, nonResourceAttributes: at } = spec;
  return {
    user,
    isResourceRequest: wanted !== undefined,
    path: at?.path ?? '',
    verb: wanted?.verb ?? at?.verb ?? '',
    apiPrefix: wanted?.group ? 'apis' : 'api',
    apiGroup: wanted?.group ?? '',
    apiVersion: wanted?.version ?? '',
    namespace: wanted?.namespace ?? '',
    resource: wanted?.resource ?? '',
    subresource: wanted?.subresource ?? '',
    name: wanted?.name ?? '',
  };
}

/** All that I may do in a namespace: `kubectl auth can-i --list`. */
export function reviewOwnRules(call: ApiCall): WebAnswer {
  const { spec } = readSentObject(call).object as { spec?: { namespace?: string } };
  if (!spec?.namespace) throw badRequest('no namespace on request');
  const status: SubjectRulesReviewStatus = call.door.guards.rulesFor(call.user, spec.namespace);
  const { kind, apiVersion } = call.resource;
  return answerObject({ kind, apiVersion, metadata: {}, spec: {}, status }, 201);
}
