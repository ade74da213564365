import type { Pod, Stored } from 'course/kit';
import type { DiagnosisCheck } from '../diagnosis-cluster.ts';
import { makePod, podsUrl } from '../objects.ts';

const namespace = '/api/v1/namespaces/default';

/** Which rules have a say in what is stored. */
export const admissionChecks: readonly DiagnosisCheck[] = [
  {
    name: "A namespace's rules modify new Pods and reject some of them.",
    suspect: 'apiserver/admission',
    async look(cluster) {
      const limits = [{ type: 'Container', default: { memory: '64Mi' } }];
      await cluster.do('POST', `${namespace}/limitranges`, {
        metadata: { name: 'tour' },
        spec: { limits },
      });
      await cluster.do('POST', `${namespace}/resourcequotas`, {
        metadata: { name: 'tour' },
        spec: { hard: { 'limits.memory': '100Mi' } },
      });
      await cluster.pass(2);
      const pod = await cluster.do<Stored<Pod>>('POST', podsUrl, makePod('limited'));
      cluster.expect(pod.spec?.containers[0]?.resources?.limits, { memory: '64Mi' });
      const second = await cluster.ask('POST', podsUrl, { body: makePod('second') });
      cluster.expect(second.status, 403);
      await cluster.do('DELETE', `${podsUrl}/limited`);
      await cluster.do('DELETE', `${namespace}/limitranges/tour`);
      await cluster.do('DELETE', `${namespace}/resourcequotas/tour`);
      await cluster.pass(2);
    },
  },
];
