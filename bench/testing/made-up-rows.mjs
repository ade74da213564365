// Stands in for the program that measures a group of rows: each tells one at once, and then `terminal` hangs as badly as it can.
import { spawn, spawnSync } from 'node:child_process';

const group = process.argv[2];
const waiter = ['-e', 'setInterval(() => {}, 1000)'];
const hangs = group === 'terminal';
const away = hangs ? spawn(process.execPath, waiter, { detached: true, stdio: 'ignore' }) : null;
if (hangs) process.send({ waitsFor: 'a word that no screen shows' });
process.send({ row: { name: group, pids: [process.pid, away?.pid] } });
if (hangs) spawnSync(process.execPath, waiter);
