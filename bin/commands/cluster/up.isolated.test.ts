import { beforeEach, expect, it, vi } from 'vitest';
import { up } from './up.ts';

/** A cluster that another command stops during the step `stopsAt`. */
const fake = vi.hoisted(() => ({ stopsAt: '', isRunning: true, isNew: true, output: '' }));

function runStep(name: string): void {
  if (name === fake.stopsAt) fake.isRunning = false;
}

async function request(name: string) {
  runStep(name);
  if (!fake.isRunning) throw new Error('the cluster exited before it could respond');
  return { parts: [], addons: [], nodes: [] };
}

vi.mock('../../../cluster/index.ts', async (original) => ({
  ...(await original()),
  async startCluster() {
    runStep('start');
    return { running: { apiserver: 6443 }, remarks: [], isNew: fake.isNew };
  },
  findCluster: async () => (fake.isRunning ? { view: () => request('view') } : undefined),
  setGpus: () => request('GPUs'),
  async examinePods() {
    runStep('test Pod');
    return { isolation: { isAvailable: true } };
  },
}));
vi.mock('./consent.ts', () => ({
  applyConsentFlag() {},
  askIfPodsWait: async () => runStep('consent'),
}));
vi.mock('./current-cluster.ts', () => ({
  findWorkspaceRoot: () => 'my-cluster',
  async removeFinishedThrowaway() {},
  warnIfOutdated() {},
}));
vi.mock('../own-parts.ts', () => ({
  clusterTarget: {},
  chooseOwnParts: async () => ({ own: [] }),
}));
vi.mock('../../terminal.ts', async (original) => ({
  ...(await original()),
  printText(text: string) {
    fake.output += text;
  },
}));

beforeEach(
  () => void Object.assign(fake, { stopsAt: '', isRunning: true, isNew: true, output: '' }),
);

it('says that the cluster is running', async () => {
  await up({ gpus: 1 });
  expect(fake.output).toContain('running');
});

it.each([
  ['start', true],
  ['GPUs', true],
  ['test Pod', true],
  ['view', true],
  ['consent', false],
])(
  'says that the cluster has stopped if that happens during the %s step',
  async (stopsAt, isNew) => {
    Object.assign(fake, { stopsAt, isNew });
    await expect(up({ gpus: 1 })).rejects.toThrow('Your cluster has stopped.');
    expect(fake.output).not.toContain('running');
  },
);
