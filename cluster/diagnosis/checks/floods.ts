import { writeRequest } from '../../client/backend.ts';
import { adminToken } from '../begin-diagnosis.ts';
import type { DiagnosisCheck } from '../diagnosis-cluster.ts';

const flood = 200;

/** Who is answered first when there are too few seats. */
export const floodChecks: readonly DiagnosisCheck[] = [
  {
    name: "A quiet client doesn't wait behind another client's flood.",
    suspect: 'apiserver/flow-control',
    async look(cluster) {
      const ask = (as: string) => ({ web: writeRequest('GET', '/api', { token: adminToken, as }) });
      const requests = [...Array.from({ length: flood }, () => ask('loud')), ask('quiet')];
      const answers = await cluster.askAtOnce(
        requests,
        `GET /api, ${flood} times by one user and then once by another`,
      );
      const last = Math.max(...answers.map(({ id }) => id));
      const place = answers.findIndex(({ id }) => id === last);
      cluster.expect(answers[place]?.web.status, 200);
      if (place > flood / 2)
        throw cluster.fail('an early response for the quiet user', `response number ${place + 1}`);
    },
  },
];
