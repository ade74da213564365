import type { ConformanceCheck } from '../../conformance-check.ts';

/** Upstream: test/e2e/auth/subjectreviews.go. */
export const subjectReviewChecks: readonly ConformanceCheck[] = [
  {
    name: 'SubjectReview should support SubjectReview API operations',
    suspect: 'apiserver/rbac-authorizer',
    async run(cluster) {
      const { namespace } = cluster;
      await cluster.create('serviceaccounts', { metadata: { name: 'shop' } });
      const user = `system:serviceaccount:${namespace}:shop`;
      const resourceAttributes = { verb: 'list', resource: 'configmaps', namespace, version: 'v1' };
      const spec = { resourceAttributes, user };
      const baseUrl = '/apis/authorization.k8s.io/v1';
      const review = async (url: string, body: object) =>
        (await cluster.request('POST', `${baseUrl}/${url}`, body)).status.allowed;
      const expectAllowed = async (allowed: boolean) => {
        const localReviewPath = `namespaces/${namespace}/localsubjectaccessreviews`;
        cluster.expect(await review('subjectaccessreviews', { spec }), allowed);
        cluster.expect(await review(localReviewPath, { metadata: { namespace }, spec }), allowed);
        const { status } = await cluster.send('GET', cluster.url('configmaps'), { as: user });
        cluster.expect(status, allowed ? 200 : 403);
      };
      await expectAllowed(false);
      const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' };
      const subjects = [{ kind: 'ServiceAccount', name: 'shop', namespace }];
      await cluster.create('rolebindings', { metadata: { name: 'shop' }, roleRef, subjects });
      // The authorizer takes a moment to see the new binding.
      await cluster.eventually(() => review('subjectaccessreviews', { spec }), true);
      await expectAllowed(true);
    },
  },
];
