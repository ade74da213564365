import { expect, it } from 'vitest';
import { queryComponent } from './query-component.ts';

it("returns a component's result, or rejects with its error message", async () => {
  const core = {
    send: async (request: object) =>
      'question' in request && (request.question as { to: string }).to === 'names'
        ? { id: 1, told: ['127.96.0.1'] }
        : { id: 2, failed: 'a part of the cluster failed: no such name' },
  };
  await expect(queryComponent(core, 'names', 'web')).resolves.toEqual(['127.96.0.1']);
  await expect(queryComponent(core, 'logs', 'web')).rejects.toThrow('no such name');
});
