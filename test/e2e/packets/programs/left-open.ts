// Opens a sandbox with a sleeping process inside, prints the PIDs, and waits to be killed without
// closing it.
import { listDescendants } from '../../../../grader/sandbox/process-tree.ts';
import { NetnsSandbox } from '../netns-sandbox.ts';

const sandbox = await NetnsSandbox.open();
await sandbox.start([
  'sh',
  '-c',
  'ip netns add left && echo open && exec ip netns exec left sleep 600',
]);
console.log(JSON.stringify(listDescendants(process.pid)));
setInterval(() => {}, 1000);
