import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { createServiceAccount, Flood } from '../../support/flood.ts';
import { LiveWorkspace } from '../../support/live-workspace.ts';

let workspace: LiveWorkspace;
beforeAll(async () => {
  workspace = new LiveWorkspace();
  await workspace.up();
});
afterAll(() => workspace.remove());

it('rejects a flood of requests while still serving the admin and a quiet client at the same priority level', async () => {
  const { api } = workspace;
  const levels = '/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations';
  const limitResponse = { queuing: { handSize: 2, queueLengthLimit: 5 } };
  const level = await api.request('PATCH', `${levels}/workload-low`, {
    spec: { limited: { limitResponse } },
  });
  const path = '/api/v1/namespaces/default/configmaps';
  await api.request('POST', path, {
    metadata: { name: 'large' },
    data: { text: 'x'.repeat(500_000) },
  });
  const loud = await createServiceAccount(api, 'loud');
  const quiet = await createServiceAccount(api, 'quiet');
  const flood = new Flood(workspace, { path, token: loud, connections: 100 });
  onTestFinished(() => flood.stop());
  await api.eventually(() => flood.rejected > 0 && flood.served > 0, true, 60);

  for (let attempt = 0; attempt < 5; attempt++)
    expect(await api.send('GET', '/api', { token: quiet })).toMatchObject({
      status: 200,
      headers: { 'x-kubernetes-pf-prioritylevel-uid': level.metadata.uid },
    });
  expect((await api.send('GET', '/metrics')).text).toContain(
    'apiserver_flowcontrol_rejected_requests_total{flow_schema="service-accounts",priority_level="workload-low",reason="queue-full"}',
  );
});
