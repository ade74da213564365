import {
  awaitReady,
  createService,
  createServiceCommand,
  createWebCommand,
  type Scene,
  type Stage,
  scaleWeb,
  servicePort,
  webDeployment,
  wordRules,
} from '#scene';

const rules = 'iptablesRules';
const requests = 18;

/** A Service has no Pod, then one, then three, and requests reach them. */
export const scene: Scene = {
  listens: { 'proxy/service-proxy': [rules] },
  async play(stage) {
    await stage.step('The scene creates a Service that has no Pods yet.', createServiceCommand);
    const address = await createService(stage);
    await stage.show(
      rules,
      wordRules(address, [], 'A client is refused at once, and need not wait.'),
    );
    await stage.step('The scene creates a Deployment with one Pod.', createWebCommand(1));
    await stage.cluster.create('deployments', webDeployment(1));
    const one = await awaitReady(stage, 1);
    await stage.show(rules, wordRules(address, one, 'Each connection goes to the only Pod.'));
    await scaleWeb(stage, 3);
    const three = await awaitReady(stage, 3);
    await stage.show(rules, wordRules(address, three, 'Each Pod has the same chance.'));
    await sendRequests(stage, address);
    return 'Your rules now carry the connections to the Services in your cluster.';
  },
};

async function sendRequests(stage: Stage, address: string): Promise<void> {
  await stage.step(
    `The scene sends ${requests} requests to the Service.`,
    `curl http://${address}:${servicePort}`,
  );
  const counts = new Map<string, number>();
  for (let sent = 0; sent < requests; sent++) {
    const pod = await stage.visit(address, servicePort);
    counts.set(pod, (counts.get(pod) ?? 0) + 1);
  }
  stage.seen([...counts].map(([pod, count]) => `${pod} has answered ${count}.`).join(' '));
}
