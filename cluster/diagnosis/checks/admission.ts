import type { Pod, Stored } from 'course/kit';
import type { DiagnosisCheck } from '../diagnosis-cluster.ts';
import { buildPod, podsUrl } from '../objects.ts';

const namespaceUrl = '/api/v1/namespaces/default';

/** Checks that admission plugins mutate and reject objects. */
export const admissionChecks: readonly DiagnosisCheck[] = [
  {
    name: "A namespace's rules modify new Pods and reject some of them.",
    suspect: 'apiserver/admission',
    async run(cluster) {
      const limits = [{ type: 'Container', default: { memory: '64Mi' } }];
      await cluster.request('POST', `${namespaceUrl}/limitranges`, {
        metadata: { name: 'tour' },
        spec: { limits },
      });
      await cluster.request('POST', `${namespaceUrl}/resourcequotas`, {
        metadata: { name: 'tour' },
        spec: { hard: { 'limits.memory': '100Mi' } },
      });
      await cluster.advanceSeconds(2);
      const pod = await cluster.request<Stored<Pod>>('POST', podsUrl, buildPod('limited'));
      cluster.expect(pod.spec?.containers[0]?.resources?.limits, { memory: '64Mi' });
      const second = await cluster.send('POST', podsUrl, { body: buildPod('second') });
      cluster.expect(second.status, 403);
      await cluster.request('DELETE', `${podsUrl}/limited`);
      await cluster.request('DELETE', `${namespaceUrl}/limitranges/tour`);
      await cluster.request('DELETE', `${namespaceUrl}/resourcequotas/tour`);
      await cluster.advanceSeconds(2);
    },
  },
];
