// A fake measure-rows.ts. Every group reports one row immediately. `terminal` then hangs in the
// worst way: blocked synchronously, with a detached child.
import { spawn, spawnSync } from 'node:child_process';

const group = process.argv[2];
const hangArgs = ['-e', 'setInterval(() => {}, 1000)'];
const hangs = group === 'terminal';
const detachedChild = hangs
  ? spawn(process.execPath, hangArgs, { detached: true, stdio: 'ignore' })
  : null;
if (hangs) process.send({ waitsFor: 'text that no screen shows' });
process.send({ row: { name: group, pids: [process.pid, detachedChild?.pid] } });
if (hangs) spawnSync(process.execPath, hangArgs);
