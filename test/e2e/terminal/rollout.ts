// The fixture course with a made-up cluster that lives: K shows it. `node test/e2e/terminal/play-rollout.mjs` runs it.
import { fixtureCluster } from '../../../bin/tui/fixture/cluster.ts';
import { begunProgress, fixturePorts } from '../../../bin/tui/fixture/ports.ts';
import { runTerminalUi } from '../../../bin/tui/launch.tsx';

const cluster = fixtureCluster();
const clock = {
  after: (ms: number, act: () => void) => {
    const timer = setTimeout(act, ms);
    return () => clearTimeout(timer);
  },
};
const living = setInterval(() => {
  if (!cluster.pass()) clearInterval(living);
}, 700);
await runTerminalUi({ ...fixturePorts({ progress: begunProgress, cluster }), clock });
clearInterval(living);
