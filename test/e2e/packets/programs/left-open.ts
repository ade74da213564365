// Opens an enclosure in which somebody sleeps, says which processes that are, and leaves it open: to be killed.
import { listDescendants } from '../../../../grader/sandbox/process-tree.ts';
import { Enclosure } from '../enclosure.ts';

const enclosure = await Enclosure.open();
await enclosure.start([
  'sh',
  '-c',
  'ip netns add left && echo open && exec ip netns exec left sleep 600',
]);
console.log(JSON.stringify(listDescendants(process.pid)));
setInterval(() => {}, 1000);
