// Runs the fixture course with a fake cluster that changes over time. Press K to see it. Start it
// with `node test/e2e/terminal/play-rollout.mjs`.
import { createFixtureCluster } from '../../../bin/tui/fixture/cluster.ts';
import { createFixturePorts, partialProgress } from '../../../bin/tui/fixture/ports.ts';
import { runTerminalUi } from '../../../bin/tui/launch.tsx';

const cluster = createFixtureCluster();
const clock = {
  now: () => 0,
  after: (ms: number, callback: () => void) => {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
};
const ticker = setInterval(() => {
  if (!cluster.advance()) clearInterval(ticker);
}, 700);
await runTerminalUi({ ...createFixturePorts({ progress: partialProgress, cluster }), clock });
clearInterval(ticker);
